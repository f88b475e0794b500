# gluster volume status, profile, top and get-state print the same as with glusterd, also with a stopped volume.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
commands=$(cat <<'WORDS'
g() { gluster --mode=script "$@" >/run/out 2>/run/err </dev/null; }
t() { echo "\$ $*"; g "$@"; local status=$?; cat /run/out /run/err; echo "= $status"; }
is_online() { g volume status gv0 && grep -q "^Self-heal.* Y " /run/out && ! grep -q " N " /run/out; }
g volume create gv0 replica 2 $H:$B/1 $H:$B/2 force
g volume create gv1 $H:$B/3 force
g volume start gv0
wait_for 60 gv0 is_online || fail "gv0 is not online"
t volume status
t volume status gv0 nfs
t volume status gv0 shd
t volume status gv0 quotad
t volume status gv0 shd mem
t volume status gv0 shd detail
t volume status gv0 $H:$B/2 mem
t volume status gv0 fd
t volume status all nope
t volume profile gv0 info
t volume profile gv0 start
t volume profile gv0 start
t volume profile gv0 info clear
t volume profile gv0 info clear --xml
t volume profile gv0 stop
t volume top gv0 clear
t volume top gv1 open
t volume top gv0 write-perf bs 512 count 2
t volume top gv0 write-perf bs 512
t get-state odir /run file state detail
grep -c client_count /run/state
t get-state odir /run file state volumeoptions
head -n 2 /run/state
WORDS
)
same() { sed -E -e 's/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/ID/g' -e '/^=/!s/ [0-9][0-9.]+ */ N /g' -e 's/ : [0-9] *$/ : N /'; }
both "$commands"
[ "$(grep -c '^= ' "$E2E_DISK/theirs")" -gt 20 ] || { tail "$E2E_DISK/theirs"; fail "glusterd did not answer"; }
diff <(same <"$E2E_DISK/theirs") <(same <"$E2E_DISK/ours") || fail "it differs from glusterd"
say "$(grep -c '^= ' "$E2E_DISK/ours") answers are the same"
