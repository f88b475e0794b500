# Hook scripts get the same arguments as under glusterd, run in the same order, and see the same volume files.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
both "$(cat <<'WORDS'
cat >/run/hook <<'HOOK'
#!/bin/bash
cd /var/lib/glusterd
# glusterd writes the files of bricks again while they start.
case $0 in */create/* | */delete/*) bricks='vols/gv0/bricks/*' ;; esac
# On a busy host, glusterd may run this one before it has stored the new brick.
if [[ $0 = */add-brick/post/* ]] && pgrep -x glusterd >/dev/null; then
    timeout 60 sh -c 'until grep -q ^brick-1= vols/gv0/info; do sleep 0.1; done'
fi
found=$(grep -hsE '^(type|count|status|sub_count|replica_count|user\..*|brick-[0-9]|brick-id|path)=' vols/gv0/info $bricks | sort | paste -s)
[[ $0 != */stop/pre/* ]] || found="$found $(pgrep -cx glusterfsd) bricks"
printf '%s\n' "$0 $(printf '[%s]' "$@") $found" >>/run/calls
exit 1
HOOK
for folder in /var/lib/glusterd/hooks/1/{create,start,stop,set,reset,add-brick,remove-brick,delete}/{pre,post}; do
    for name in S10log K10off S10log.rpmsave; do install -D /run/hook $folder/$name; done
done
change() {
    : >/run/calls
    gluster --mode=script volume "$@" >/dev/null && wait_for 20 "the hook" grep "/$1/post/" /run/calls
    cat /run/calls
}
change create gv0 $H:$B/1 force
change start gv0
change set gv0 user.note 'a $(b)'
change set gv0 network.ping-timeout 9
change reset gv0 network.ping-timeout
change add-brick gv0 $H:$B/2 force
change stop gv0
change remove-brick gv0 $H:$B/2 force
change delete gv0
WORDS
)"
[ "$(grep -c /post/ "$E2E_DISK/ours")" = 9 ] || fail "not all hooks ran: $(cat "$E2E_DISK/ours")"
diff "$E2E_DISK/theirs" "$E2E_DISK/ours" || fail "it differs from glusterd"
on 1 grep "status 1: .*create/pre/S10log --volname=gv0" /var/log/glusterfs/hooks.log || fail "a failure is not logged"
