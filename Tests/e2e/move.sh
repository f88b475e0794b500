# Renames a volume and moves bricks with their files to another path and node, while a client writes under the old name.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/bricks
must volume create gv0 replica 3 h1:$B/a h2:$B/b h2:$B/c force
must volume start gv0
on 1 sh -c 'mkdir /run/old /run/new && mount -t glusterfs h1:/gv0 /run/old' || fail mount
on 1 python3 Tests/e2e/writer.py /run/old/w /run/enough & writer=$!

say "rename"
pids=$(on 2 brick_pids)
must volume edit-metadata gv0 --key claim.pool --value gv0
must volume rename gv0 photos
[ "$(cli_on 1 volume dependents photos -o name)" = claim-pool/photos ] || fail "the pool did not follow the rename"
[ "$(on 2 brick_pids)" = "$pids" ] || fail "processes were restarted"
must_not "renamed to photos" volume info gv0
must_not "former name of volume photos" volume create gv0 h1:$B/x force
on 1 sh -c 'mount -t glusterfs h1:/photos /run/new && echo x >/run/new/file && grep x /run/old/file' || fail "the new name"
must volume status photos clients | grep -w gv0 || fail "the client of the old name is not listed"

say "to another node"
must_not "must be stopped before" volume move-brick photos h2:$B/c h3:$B/c force
must volume reset-brick photos h2:$B/c start --yes
must_not "move the brick's data to this path first" volume move-brick photos h2:$B/c h3:$B/c force
carry() { on 3 mkdir $B/$1 && on 2 tar -C $B/$1 --xattrs -cf - . | on 3 tar -C $B/$1 --xattrs --xattrs-include='*' -xf - || fail "copy of $1"; }
carry b
carry c
must_not "contains a different brick" volume move-brick photos h2:$B/c h3:$B/b force
on 1 sh -c 'echo missed >/run/old/missed'
must volume move-brick photos h2:$B/c h3:$B/c force
wait_for 60 "the heal" on 3 grep missed $B/c/missed || fail "the moved brick is not healed"
follows() { cli_on 1 volume status photos connections | grep "^h3:$B/c .* fuse"; }
wait_for 30 "the client" follows || fail "no client uses the moved brick"
on 1 touch /run/enough
wait $writer || fail "the client saw an error"

say "to another path, without copies"
must volume create plain h1:$B/p force
must volume start plain
on 1 sh -c 'umount /run/new && mount -t glusterfs h1:/plain /run/new && echo kept >/run/new/file' || fail write
must volume stop plain --yes
on 1 mv $B/p $B/q
must volume move-brick plain h1:$B/p h1:$B/q force
must volume start plain
wait_for 30 "the file" on 1 grep kept /run/new/file || fail "the file is lost"
say "done"
