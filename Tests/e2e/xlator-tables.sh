# gd2-rest reads its option table from the installed xlators, caches and validates it, and
# falls back to the built-in table if the xlators cannot be read.
. Tests/e2e/node.sh
cache=/var/lib/gd2/rest/xlators
installed=$(dirname "$(ls -d /usr/lib/*/glusterfs/*/xlator | tail -n 1)")
used() { [ "$(grep -c "using the option table of the installed xlators source=$1 " "$RUN/gd2-rest.log")" -ge "$2" ]; }
again() { node_kill gd2-rest; sleep 0.3; node_ready || fail "gd2-rest does not come back"; }
# gd2-rest accepts changes once its view of the store is current again.
fresh() { no_warning cli volume list; }

node_start
wait_for 20 "table" used xlators 1 || { cat "$RUN/gd2-rest.log"; fail "the xlators were not read"; }
wait_for 20 "cache" test -s "$cache" || fail "no cache was written"
alone() { ! pgrep -f 'gd2-rest [x]lator-tables'; }
wait_for 10 "the helper's end" alone || fail "a helper is left over"
mkdir -p /run/bricks/b1
cli volume create gv0 localhost:/run/bricks/b1 force || fail create
cli volume get gv0 performance.cache-size -o json |
    jq -e '.[0] | .["default-value"] == "32MB" and (.description | length > 0)' >/dev/null ||
    fail "no description: $(cli volume get gv0 performance.cache-size -o json)"
! cli volume set gv0 -- storage.health-check-interval -5 2>/run/error || fail "a value below its minimum was taken"
grep -q 'of at least 0' /run/error || fail "the refusal does not say the bound: $(cat /run/error)"

say "a restart reads the cache, a damaged cache is made anew"
again; wait_for 20 "table" used cache 1 || fail "the cache was not used"
printf x | dd of="$cache" bs=1 seek=5000 conv=notrunc 2>/dev/null
before=$(stat -c %i "$cache")
again; wait_for 20 "table" used xlators 2 || fail "a damaged cache was not made anew"
renewed() { [ "$(stat -c %i "$cache")" != "$before" ]; }
wait_for 20 "cache" renewed || fail "the damaged cache is still there"
again; wait_for 20 "table" used cache 2 || fail "the new cache was not used"

say "no xlators: the built-in table"
mount -t tmpfs none "$installed"
again
wait_for 20 "table" grep -q "using the built-in option table" "$RUN/gd2-rest.log" || fail "no word of the built-in table"
wait_for 20 "view" fresh || fail "gd2-rest does not follow the store"
# An option's bounds come from the xlators that the volume uses.
cli volume set gv0 performance.io-cache on performance.cache-size 64MB || fail "no set with the built-in table"
exits 2 cache-size cli volume set gv0 performance.cache-size 1KB

say "another GlusterFS, of which one xlator hangs: the rest is used, and nothing waits"
mkdir -p "$installed/xlator/performance"
cat >/run/hang.c <<'C'
#include <unistd.h>
__attribute__((constructor)) static void begin(void) { for (;;) pause(); }
C
cat >/run/other.c <<'C'
struct { char *key[4]; int type; double min, max; char *value[64]; char *preset, *description;
    int check; unsigned numbers[9]; char *tags[64], *set_key; int level, category; } options[] = {
    {{"cache-size"}, 3, 4096, 8192, {0}, "5000", "of another GlusterFS"}, {{0}}};
C
# GlusterFS 11 has `check` in the padding after `type`.
[ "$(op_version)" -lt 110000 ] || sed -i 's/int check; //' /run/other.c
cc -shared -fPIC -o "$installed/xlator/performance/read-ahead.so" /run/hang.c || fail cc
cc -shared -fPIC -o "$installed/xlator/performance/io-cache.so" /run/other.c || fail cc
began=$(date +%s%N)
again
# On a busy machine, a slow start also passes if gd2-rest was ready before the table was.
[ $((($(date +%s%N) - began) / 1000000)) -lt 3000 ] || ! used xlators 3 || fail "the start waited for the xlators"
wait_for 40 "table" used xlators 3 || fail "the other xlators were not read"
wait_for 20 "the log" grep -q 'failed to read xlator options.*performance/read-ahead' "$RUN/gd2-rest.log" || fail "no word of the xlator that hangs"
cli volume get gv0 performance.cache-size -o json | jq -e '.[0].description == "of another GlusterFS"' >/dev/null ||
    fail "the other table is not in use"
cli doctor | grep "XLATORS_UNREADABLE" || fail "the doctor omits the xlator that hangs"
exits 2 cache-size cli volume set gv0 performance.cache-size 64MB
umount "$installed"
node_stop
say "done"
