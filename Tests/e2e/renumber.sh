# A reverted node, a late address and a new host name need no command, and new addresses on all nodes need one.
. Tests/e2e/nodes.sh
readdress() { on "$1" sh -c "ip address flush dev eth0 && ip address add $2/24 dev eth0" || fail "cannot set $2"; }
peers() { cli_on 1 peer list -o json | jq -e "$1"; }
has_voters() { cli_on 1 cluster members -o json | jq -e '[.members[] | select(.healthy and .role != "learner")] | length == 3'; }
recovers() { wait_for 80 voters has_voters || fail "$(cli_on 1 cluster members)"; settle; }
change() { retry cli_on "$1" volume set gv0 user.n "$2" || fail "cannot change the volume"; }

nodes_start 3
say "a single node boots without an address"
off 1; on 1 ip address flush dev eth0; boots 1; settle 1
peers 'tojson | contains("10.9.0.1") and (contains("127.0.0.1") | not)' || fail "h1 has lost its address"
readdress 1 10.9.0.1
nodes_join 2 3
must volume create gv0 replica 3 h{1,2,3}:/run/bricks/a force --create-brick-dir
must volume start gv0

case_revert() {
    wait_for 20 "the member" on 3 jq -e .hasRun /var/lib/gd2/store/member.json || fail "etcd has not run on h3"
    off 3; on 3 cp -a /var/lib/gd2/store /run/image; change 1 0; boots 3
    recovers
    for n in 1 2 3; do change 3 $n; done
    off 3; on 3 sh -c 'rm -r /var/lib/gd2/store && mv /run/image /var/lib/gd2/store'; boots 3
    wait_for 90 reset on 3 grep -q "because it keeps crashing" "$RUN/gd2-store.log" || fail "h3 keeps its member"
    recovers
}
case_late() {
    off 3; on 3 ip address flush dev eth0; boots 3
    on 3 hostname store3
    readdress 3 10.9.0.33
    wait_for 60 registration peers 'any(.name == "store3" and (tojson | contains("10.9.0.33")))' || fail "$(cli_on 1 peer list)"
    on 3 hostname h3
    wait_for 60 name peers 'any(.name == "h3")' || fail "h3 keeps the other name"
    recovers
}
case_renumber() {
    # etcd's URLs then come from the stored addresses, which are outdated at first.
    must network create back --subnet 10.9.0.0/16
    # The final write then needs quotad, which starts with the old addresses.
    must volume quota gv0 enable
    retry cli_on 1 volume quota gv0 limit-usage / 1GB || fail "cannot set a limit"
    settle
    off 1; change 2 last; settle 2 3
    for i in 2 3; do off $i; done
    for i in 1 2 3; do readdress $i 10.9.1.$i; boots $i; done
    advises() { cli_on 1 doctor -o json | jq -e 'any(.findings[]; .command == "glustercli cluster renumber")'; }
    wait_for 30 doctor advises || fail "$(cli_on 1 doctor)"
    must_not "h2=ADDRESS h3=ADDRESS" cluster renumber --dry-run
    must_not "cannot reach h2" cluster renumber h2=10.9.1.3
    on 1 sh -c 'printf "127.0.0.1 localhost\n10.9.1.3 h3\n" >/etc/hosts'
    exits 3 "newest copy, on h[23]" cli_on 1 cluster renumber h2=10.9.1.2 --dry-run
    must cluster renumber h2=10.9.1.2
    say "the voters return"
    recovers
    omits epoch cli_on 1 cluster renumber
    prints last cli_on 1 volume get gv0 user.n
    wait_for 60 bricks online gv0 || fail "the bricks are offline"
    on 1 sh -c 'mount -t glusterfs 10.9.1.2:/gv0 /run/mnt && echo new >/run/mnt/file && umount /run/mnt' || fail "cannot write"
}
for name in revert late renumber; do [[ ! $name =~ ${CASES:-.} ]] || { say $name; "case_$name"; }; done
say "done"
