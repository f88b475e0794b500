# Drives the web UI in Chromium by keyboard: signs in, starts, tunes and expands a volume, and sees a brick fail.
# Also checks the layout at phone width. SCREENSHOTS=directory saves screenshots.
. Tests/e2e/node.sh
ip address add 10.9.0.1/24 dev lo
STORE_FLAGS="--set name=h1"
node_start
cli volume create photos replica 3 localhost:/run/bricks/{a,b,c} force || fail create
cli user set ann --role admin && cli user set vic --role viewer || fail users
mkdir /run/browser
HOME=/run/browser TMPDIR=/run/browser BIN=$BIN /usr/bin/python3 Tests/e2e/web.py || fail "the page"
node_stop
say "done"
