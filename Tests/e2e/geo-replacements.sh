# A rename onto an existing file reaches the secondary, also with sharding and hard links.
. Tests/e2e/geo-site

# The changelog has no new directory for a rename onto a sharded file, if the new name belongs to another set.
sharded_volumes() { # LAYOUT...
    local name
    volumes "$@"
    for name in "$V" "$V-copy"; do must volume set "$name" features.shard on features.shard-block-size 4MB; done
    eventually 30 is_sharding
}
sharded_renames() { # LAYOUT...
    local name
    sharded_volumes "$@"
    mkdir -p "$M"/moved/{work,other:} || fail "cannot create the directories"
    for name in "$M"/moved/{log,log.1,log.2,conf,image,link,work/image,work/conf}; do echo "$name" >"$name" || fail "cannot write"; done
    for name in "$M"/moved/{log,work/image}; do dd if=/dev/urandom of="$name" bs=1M count=5 conv=fsync || fail "cannot write"; done
    session; eventually 90 is_same; eventually 90 has_crawled
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    local rotate='mv log.1 log.2; echo new >log.1; mv log log.1; echo new >log'
    in_one_changelog "$rotate; mv work/image image; echo 1 >next; mv next conf; echo 2 >next; mv next conf"
    in_one_changelog "$rotate; ln work/conf next; mv next conf; ln -s target next; mv next link; echo 3 >other:/a; mv log other:/a"
    geo resume || fail "cannot resume"
    eventually 90 is_same
    workers 'all(.failures == "0")' || fail "the workers counted failures"
}
is_sharding() { compgen -G "$M/.meta/graphs/active/*-shard" && compgen -G "$M-copy/.meta/graphs/active/*-shard"; }
test_sharded_renames_in_one_set() { sharded_renames "$H/a"; }
test_sharded_renames_in_dispersed_sets() { sharded_renames disperse 3 redundancy 1 "$H"/{a,b,c,d,e,f}; }

# A brick keeps the record of a name that a rename has replaced, even after its directory is gone.
saved_with_backups() {
    local save='for i in {1..12}; do for v in 1 2; do echo $v >$d/$i.new; ln -f $d/$i $d/$i.bak; mv $d/$i.new $d/$i; done; done'
    mkdir -p "$M"/moved/{kept,deleted} && touch "$M"/moved/{kept,deleted}/{1..12} || fail "cannot write"
    session; eventually 90 is_same; eventually 90 has_crawled
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    in_one_changelog "d=kept; $save"
    in_one_changelog "d=deleted; $save; mkdir backups; mv deleted/*.bak backups; rm -r deleted"
    geo resume || fail "cannot resume"
    write later; eventually 120 is_copied later
    eventually 90 is_same
    workers 'all(.failures == "0")' || fail "the workers counted failures"
}
test_hard_links_as_backups() { volumes "$H"/{a,b}; saved_with_backups; }
test_hard_links_as_sharded_backups() { sharded_volumes "$H"/{a,b}; saved_with_backups; }

test_sharded_renames_without_records() {
    sharded_volumes "$H"/{a,b}; must volume set "$V" storage.gfid2path off
    mkdir -p "$M/moved/work" && touch "$M"/moved/{1..30} || fail "cannot write"
    session; eventually 90 is_same; eventually 90 has_crawled
    in_one_changelog 'for i in {1..30}; do echo 1 >$i.new; mv $i.new $i; done'
    eventually 90 is_same
    workers 'all(.failures == "0")' || fail "the workers counted failures"
    in_one_changelog 'for i in {1..30}; do echo 2 >work/$i.new; mv work/$i.new $i; done'
    eventually 90 workers 'any(.failures != "0")'
    geo resync --yes || fail "cannot resync"
    eventually 120 is_same
}

run_cases
