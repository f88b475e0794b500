# The web page in Chromium, by keyboard: sign in, start, tune and grow a volume, see a brick break, on a phone too.
# SCREENSHOTS=folder keeps pictures.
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
