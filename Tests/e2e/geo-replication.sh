# Two nodes replicate a volume to another cluster with GlusterFS's gsyncd. Existing and new files, renames, links and
# deletions are all copied, including after a pause, a killed worker and lost bricks.
. Tests/e2e/nodes.sh
. Tests/e2e/sites
nodes_start 3
nodes_join 2
B=/run/bricks
for i in 1 2; do small_disk $i $B; done
cli_on 1 volume create gv0 replica 2 h{1,2}:$B/a h{1,2}:$B/b force --create-brick-dir || fail create
settle 3
cli_on 3 volume create copy h3:$B/a h3:$B/b force --create-brick-dir || fail copy
geo() { cli_on 1 geo-replication "$@"; }
exits 2 "is not started" geo create gv0 h3::copy
cli_on 1 volume start gv0 && cli_on 3 volume start copy || fail start
on 1 mount -t glusterfs h1:/gv0 /run/mnt && on 3 mount -t glusterfs h3:/copy /run/mnt || fail mount
on 1 bash -c 'mkdir /run/mnt/old; for f in $(seq 20); do echo $f >/run/mnt/old/$f; done' || fail write

say "the other site has an sshd, and a root of its own"
site 3
exits 6 "then authorize it at the secondary site" geo create gv0 h3::copy
geo key gv0 || fail key
key=$(geo key gv0 -o name)
cli_on 3 geo-replication accept copy "${key% *}x" 2>&1 | grep -q "invalid key" || fail "another key is accepted"
for i in 1 2; do cli_on 3 geo-replication accept copy "$key" || fail accept; done
[ "$(on 3 grep -c gsyncd /root/.ssh/authorized_keys)" = 1 ] || fail "the key is not there once"
exits 6 "returned no information about\|does not exist" geo create gv0 h3::none
on 3 touch /run/mnt/report
exits 6 'contains files ("report")' geo create gv0 h3::copy
on 3 rm /run/mnt/report
geo create gv0 h3::copy || { on 3 cat /run/sshd/log; fail create; }
exits 6 "already geo-replicated" geo create gv0 h3::copy
exits 6 "cannot stop" geo stop gv0 h3::copy
exits 5 "no geo-replication session to h3::none" geo start gv0 h3::none
exits 2 "unknown geo-replication option" geo config gv0 h3::copy gluster-command x
must_not "geo-replication to h3::copy requires this option" volume set gv0 changelog.changelog off
must volume reset gv0 all force
must volume set gv0 changelog.rollover-time 3
geo start gv0 h3::copy || fail start

show() { geo status; on 1 bash -c 'tail -n 20 /var/log/glusterfs/geo-replication/*/gsyncd.log'; on 3 bash -c 'tail -n 5 /run/sshd/log; tail -n 10 /var/log/glusterfs/geo-replication-secondaries/*/gsyncd.log'; }
same() { diff <(tree 1) <(tree 3); }
copied() { wait_for 90 "$1" same || { same; show; fail "$1: the copy differs"; }; say "$1: the copy is the same"; }
copied "old files"
spread() { [ "$(geo status gv0 -o json | jq -c '[.[0].workers[].worker_status]')" = '["Active","Passive","Passive","Active"]' ]; }
wait_for 30 spread spread || fail "the work is not spread: $(geo status)"
geo status
on 1 bash -c 'cd /run/mnt; mkdir -p new/x; for f in $(seq 50); do head -c 20K /dev/urandom >new/$f; done; mv new/1 "old/one é"; ln old/2 new/hard; ln -s ../old/3 new/soft; rm -r old/4; chmod 600 new/5; mv new/x new/y'
copied "new files"
on 1 rm /run/mnt/new/hard || fail write
copied "a deleted hard link"

say "the SSH key is replaced; the workers that restart below log in with the new one"
old_key=$(cli_on 3 credential list -o name | grep ^geo-access/) || fail "the secondary does not list the key"
key=$(cli_on 1 credential replace geo-key/gv0 --yes 2>&1 | grep -om1 "ssh-ed25519 [^']*") || fail "no new key"
must_not "does not accept the new key" credential replace geo-key/gv0 --yes
cli_on 3 geo-replication accept copy "$key" || fail accept
must credential replace geo-key/gv0 --yes
must_not "still accepts the old key.*$old_key" credential replace geo-key/gv0 --yes
cli_on 3 credential revoke "$old_key" --yes || fail revoke
must credential replace geo-key/gv0 --yes
equal "the volume's key" "$key" "$(geo key gv0 -o name)"

# A worker forks while it mounts the volume (resource.py, `inhibit`).
workers() { on "$1" ps -eww -o pid,ppid,args | awk '/gsyncd.py worker gv0/ { parent[$1] = $2 } END { for (pid in parent) n += !(parent[pid] in parent); print n + 0 }'; }
end_if_short
say "files migrate to another set, and the active brick misses it"
# A renamed file stays in its set, so about half of these are in the wrong one.
on 1 bash -c 'mkdir /run/mnt/moved && cd /run/mnt/moved && for f in {1..40}; do echo $f >$f && mv $f $f.new || exit; done' || fail write
copied "renamed files"
stored() { on 1 find $B/a/moved -type f -size +0 | sort; }
before=$(stored)
on 2 bash -c 'glusterfs -s h2 --volfile-id=gv0 --client-pid=-3 --xlator-option=gv0-client-0.remote-port=1 /run/mnt || exit
    for f in /run/mnt/moved/*; do setfattr -n trusted.distribute.migrate-data -v force "$f" 2>/dev/null; done; umount /run/mnt' || fail migrate
must volume heal gv0
must wait volume gv0 --for healed --timeout $((120 * PATIENCE))
[ -n "$(comm -23 <(echo "$before") <(stored))" ] || fail "no file has left the first set"
on 1 bash -c 'for f in {1..20}; do echo $f >/run/mnt/moved/$f.later; done' || fail write
copied "migrated files"

say "files are overwritten while a set of the secondary is offline"
cli_on 3 volume reset-brick copy h3:$B/b start force || fail "cannot stop the brick"
on 1 bash -c 'for f in /run/mnt/moved/*.later; do echo more >>$f; done' || fail write
has_failed() { on 1 bash -c 'grep "a set of the secondary volume is offline" /var/log/glusterfs/geo-replication/*/gsyncd.log'; }
wait_for 60 "the worker" has_failed || { show; fail "the worker overlooks the outage"; }
cli_on 3 volume reset-brick copy h3:$B/b stop || fail "cannot start the brick"
copied "an offline set"

say "after a pause"
geo pause gv0 h3::copy || fail pause
none() { [ "$(workers 1)" = 0 ]; }
wait_for 30 none none || { on 1 pgrep -fa gsyncd; fail "a worker is left"; }
on 1 bash -c 'cd /run/mnt; echo more >>old/5; mv old/6 new/6b; rm new/7; mkdir paused; echo x >paused/x' || fail write
exits 6 "cannot start" geo start gv0 h3::copy
geo resume gv0 h3::copy || fail resume
copied "after a pause"

say "the volume stops while its changelogs are open"
must volume set gv0 changelog.rollover-time 600
settle 1 2
# Each brick must have begun the long interval.
is_open() { on 1 bash -c 'mktemp /run/mnt/last.XXXX; sleep 4; for set in a b; do [ "$(stat -c %s /run/bricks/$set/.glusterfs/changelogs/CHANGELOG)" -gt 51 ] || exit; done'; }
wait_for 60 changelogs is_open || fail "the changelogs are still being closed"
on 1 bash -c 'cd /run/mnt; mv old/8 old/8b; rm new/8; for f in {1..9}; do echo $f >last$f; done; cd; umount /run/mnt' || fail write
must volume stop gv0 --yes
# As after a power failure, each changelog ends in a partial record.
on 1 bash -c 'for file in /run/bricks/[ab]/.glusterfs/changelogs/CHANGELOG; do printf E1234 >>$file; done' || fail append
must volume set gv0 changelog.rollover-time 3
must volume start gv0
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
copied "after a restart"

say "a killed worker, and another gd2-brickd"
two() { [ "$(workers 1)" = 2 ]; }
wait_for 30 two two || fail "no two workers"
on 1 bash -c 'kill -9 $(cat /run/gd2-node/gd2-brickd.pid); kill -9 $(pgrep -f "gsyncd.py worker [g]v0" | head -n 1)' || fail kill
on 1 bash -c 'echo killed >/run/mnt/killed' || fail write
wait_for 60 two two || { on 1 pgrep -fa gsyncd.py; fail "not two workers"; }
copied "a killed worker"
two || { on 1 pgrep -fa gsyncd.py; fail "a worker runs twice"; }

say "options, and a checkpoint"
geo config gv0 h3::copy sync-jobs 2 && geo config gv0 h3::copy checkpoint now || fail config
[ "$(geo config gv0 h3::copy -o json | jq -r '."sync-jobs"')" = 2 ] || fail "the option is not kept"
reached() { geo status gv0 -o json | jq -e '[.[0].workers[] | select(.worker_status == "Active") | .checkpoint_completed] == ["Yes", "Yes"]'; }
wait_for 90 checkpoint reached || { show; fail "the checkpoint is not reached: $(geo status -o json | jq -c '[.[0].workers[]]')"; }
on 1 grep -q "sync-jobs = 2" $(on 1 bash -c 'tr "\0" "\n" </proc/$(pgrep -f "gsyncd.py worker [g]v0" | head -n 1)/cmdline | tail -n 1') || fail "gsyncd does not have the option"

say "a node without bricks"
on 2 mount -t glusterfs h2:/gv0 /run/mnt || fail mount
on 1 bash -c '. Tests/e2e/node.sh; touch "$RUN/gd2-brickd.hold"; node_hold gd2-brickd; for pid in $(brick_pids); do kill -9 $pid; done' || fail kill
on 2 timeout 30 bash -c 'echo alone >/run/mnt/alone; mv /run/mnt/old/9 /run/mnt/9' || fail write
alone() { on 3 timeout 5 grep -q alone /run/mnt/alone && on 3 timeout 5 test -e /run/mnt/9; }
wait_for 120 "the other node" alone || { on 2 tail -n 20 /var/log/glusterfs/geo-replication/gv0_h3_copy/gsyncd.log; fail "the other node does not go on"; }
on 1 bash -c '. Tests/e2e/node.sh; node_release gd2-brickd'

say "the active brick is emptied during a pause"
healed() { must wait volume gv0 --for healed --timeout $((120 * PATIENCE)); }
settle 1 2
healed
# The heal of a rename can leave a hidden link until the next crawl (afr-self-heald.c, afr_cleanup_anon_inode_dir).
must volume heal gv0
copied "a returned node"
find_active() { node=$(geo status gv0 -o json | jq -e '[.[0].workers[:2][].worker_status] | index("Active") | values + 1'); }
wait_for 60 "an active worker" find_active || fail "$(geo status)"
geo pause gv0 h3::copy || fail pause
on 1 bash -c 'cd /run/mnt; rm old/1?; for f in new/2?; do mv $f $f.moved; done' || fail write
must volume reset-brick gv0 "h$node:$B/a" start force
on "$node" rm -r $B/a || fail wipe
must volume reset-brick gv0 "h$node:$B/a" commit --create-brick-dir
healed
geo resume gv0 h3::copy || fail resume
copied "an emptied brick"

say "a set stays until its changes are copied"
geo pause gv0 h3::copy || fail pause
on 1 bash -c 'for f in $(seq 20); do echo $f >/run/mnt/paused/$f; done' || fail write
must volume remove-brick gv0 h{1,2}:$B/b start
emptied() { cli_on 1 volume remove-brick gv0 status -o json | jq -e '.state == "completed"'; }
wait_for 90 "the removal" emptied || { on 1 bash -c 'grep -h " [EW] " /var/log/glusterfs/*rebalance*.log | tail -n 10'; fail "$(cli_on 1 volume remove-brick gv0 status)"; }
must_not "some changes have not been copied" volume remove-brick gv0 h{1,2}:$B/b commit
geo resume gv0 h3::copy || fail resume
allowed() { cli_on 1 volume remove-brick gv0 h{1,2}:$B/b commit --dry-run; [ $? = 3 ]; }
wait_for 120 "the worker" allowed || { allowed; show; fail "the set cannot be removed"; }
must volume remove-brick gv0 h{1,2}:$B/b commit
copied "a removed set"

say "a new session to an emptied volume copies the old files"
geo delete gv0 h3::copy --yes || fail delete
wait_for 30 none none || fail "a worker is left"
on 3 find /run/mnt -mindepth 1 -delete || fail "cannot empty the copy"
geo create gv0 h3::copy && geo start gv0 h3::copy || fail "the second session"
copied "a second session"

say "the end"
geo delete gv0 h3::copy --reset-sync-time --yes || fail delete
on 1 getfattr -d -m 'stime' -e hex $B/a | grep '=0x0*[1-9a-f]' && fail "the sync time is not reset"
wait_for 30 none none || fail "a worker is left"
[ "$(geo status)" = "no geo-replication sessions" ] || fail "$(geo status)"
