# A rolling upgrade from the real programs of the last release under load: half way, back, and then all the way.
# RELEASED=folder where they are built already.
if [ -z "${RELEASED:-}" ]; then
    mkdir "$LABDIR/released" && git archive 6a0acda | tar -x -C "$LABDIR/released" && swift build --package-path "$LABDIR/released" >/dev/null || exit 1
    RELEASED=$LABDIR/released/.build/debug
fi
. Tests/hosts/upgrade.sh
