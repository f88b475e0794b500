# Times the second backup of FILES files (100,000) of which 1% changed, beside restic on an ordinary mount. Fails if it sends
# more than 3% of the first backup, or is slower.
# Runs alone
. Tests/e2e/node.sh
COUNT=${FILES:-100000}
. Tests/e2e/cases
. Tests/e2e/backup-tools
node_start
V=gv0 B=/run/bricks/disk M=/run/mnt/files
disk btrfs 8G $B
mkdir -p $M
btrfs -q subvolume create $B/gv0
create localhost:$B/gv0
must volume start gv0
# A fresh mount has empty caches, like gd2's.
mounted() { ! mountpoint -q $M || umount $M; mount -t glusterfs -o acl 127.0.0.1:/gv0 $M || fail "cannot mount"; }
mounted
# Writing to the brick is 20 times as fast as to a mount. Each file gets the GFID, the handle and the times that
# GlusterFS would give it (posix-handle.h, `MAKE_HANDLE_ABSPATH`; posix-metadata-disk.h).
python3 - $M $B/gv0 "$COUNT" <<'PY' || fail "cannot create the files"
import multiprocessing, os, struct, sys, time, uuid
mount, brick, count = sys.argv[1], sys.argv[2], int(sys.argv[3])

def fill(first):
    os.mkdir(f"{mount}/{first // 100}")
    for n in range(first, min(first + 100, count)):
        path, gfid = f"{brick}/{n // 100}/{n}", uuid.uuid4()
        with open(path, "wb") as file:
            file.write(os.urandom(16384))
        os.setxattr(path, "trusted.gfid", gfid.bytes)
        os.setxattr(path, "trusted.glusterfs.mdata", struct.pack(">B7Q", 1, 0, *divmod(time.time_ns(), 10**9) * 3))
        handles = f"{brick}/.glusterfs/{gfid.hex[:2]}/{gfid.hex[2:4]}"
        os.makedirs(handles, 0o700, exist_ok=True)
        os.link(path, f"{handles}/{gfid}")

with multiprocessing.get_context("fork").Pool() as pool:
    pool.map(fill, range(0, count, 100))
PY
sync -f $B
export RESTIC_REPOSITORY=$E2E_DISK/by-hand
must backup target add disk "$E2E_DISK/by-gd2" --credentials "$CREDENTIALS" --allow-root-dir 2>/dev/null

# Sets $ms and $sent, in KiB.
measure() { # REPOSITORY COMMAND...
    local before began
    before=$(du -sk --apparent-size "$1" | cut -f 1) began=$(milliseconds)
    "${@:2}" >/run/output || fail "${*:2}"
    ms=$(($(milliseconds) - began)) sent=$(($(du -sk --apparent-size "$1" | cut -f 1) - before))
}
row() { printf '%-22s %8.1f s %10s KiB  load %s\n' "$1" "${ms}e-3" "$sent" "$(cut -d ' ' -f 1 /proc/loadavg)"; }
by_hand() { mounted; measure "$RESTIC_REPOSITORY" env -C /run/mnt restic backup --parent "$parent" files; row "restic, $1"; grep ^Files: /run/output; }
by_gd2() { measure "$E2E_DISK/by-gd2" cli backup create gv0; row "gd2, $1"; }

by_gd2 first; whole=$sent
prints "has $COUNT files" tr -d , </run/output
# restic continues from a copy of that backup, whose files have the same names. Its cache is warm, too.
parent=$(cli backup list disk -o name)
cp -al "$E2E_DISK/by-gd2" "$RESTIC_REPOSITORY"; restic ls "$parent" >/dev/null
# One file in each directory, which is the worst case for restic's trees.
python3 -c 'import os, sys
for n in range(0, int(sys.argv[2]), 100): open(f"{sys.argv[1]}/{n // 100}/{n}", "wb").write(os.urandom(16384))' $M "$COUNT"
# Neither run should pay for writing the earlier data to the disk.
sync -f $B; sync -f "$E2E_DISK"
by_hand "1% changed"; limit=$ms; by_gd2 "1% changed"
say "$COUNT files: the second backup sent $((sent * 10000 / whole / 100)).$(printf %02d $((sent * 10000 / whole % 100)))% of the first"
[ $((sent * 100)) -le $((whole * 3)) ] || fail "the second backup sent too much"
# Taking and deleting the snapshot takes seconds, whatever the size.
[ "$COUNT" -lt 100000 ] || [ "$ms" -le "$limit" ] || fail "gd2 is slower than restic by hand"
