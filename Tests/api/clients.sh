# The manual's clients in Swift, Python and Go list the same volumes.
. Tests/e2e/node.sh
node_start
cli volume create gv0 localhost:/run/bricks/0 force && cli volume start gv0 || fail gv0
cli volume create gv1 disperse 3 localhost:/run/bricks/{a,b,c} force || fail gv1
cli user set vic --role viewer && token=$(cli user token create vic) || fail "no user"
for client in "$TOOLS/swift/.build/debug/volumes" "python3 -B docs/examples/volumes.py" "$TOOLS/go/volumes"; do
    listed=$(GD2_TOKEN=$token PYTHONPATH=$TOOLS/python $client http://127.0.0.1:24007 | xargs)
    [ "$listed" = "gv0 Started gv1 Created" ] || fail "$client: $listed"
    say "${client#"$TOOLS/"}: $listed"
done
node_stop
say "done"
