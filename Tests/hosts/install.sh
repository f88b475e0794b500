# Installs gd2 from the built checkout on a clean host, without packages. The commands in docs/operators/README.md,
# "Without packages", are run verbatim, except for the build commands. Then a first volume is created, mounted, written
# and read, and `make uninstall` removes everything except configuration and state.
. Tests/hosts/library
on() { timeout -k 1 $((30 * PATIENCE)) Tests/hosts/boot exec h1 "$@" </dev/null; }
here() { on sh -c "cd '$PWD' && $1"; }
diagnose() {
    on journalctl --no-pager -u 'gd2-*' -n 60 | cut -c1-300
}
installed() { # lists gd2's installed files
    on sh -c 'find /usr /etc/logrotate.d /etc/systemd -xdev ! -type d \( -path "*/gd2/*" -o -name "gd2*" -o -name "*-gd2.conf" -o -name "glustercli*" \)
        find /var/lib/glusterd -lname "*gd2/*"
        find /usr -xdev -name "gluster-bricks*"' | grep -v "^$PWD/"
}
# Tests/hosts/run installs gd2 on each host, but not on this one.
touch "$LABDIR/bare"
# Under Tests/debian13, the toolchain is a separate mount.
LABBIND="$PWD $BIN $(realpath "$(dirname "$(realpath "$(command -v swift)")")/..")" boot start 1 || fail boot
# The host's root is an overlay of this machine's root, where gd2 may be installed.
here "make -s uninstall" || fail "uninstall of what this machine has"
[ -z "$(installed)" ] || fail "this is there before anything is installed: $(installed)"

commands=$(awk '/^##/ { on = /^### Without packages$/ } on && sub(/^    /, "")' docs/operators/README.md | grep -v '^make \(setup\|build\)')
for part in "make install" systemd-sysusers systemd-tmpfiles "systemctl enable --now" "glustercli status"; do
    grep -qF "$part" <<<"$commands" || fail "the documented commands do not have $part: $commands"
done
while read -r command; do
    say "# $command"
    case $command in
    "make install"*)
        # Install the test build instead of a release build.
        here "make -s install BIN='$BIN'" || fail "$command"
        # The installed files must not depend on the checkout.
        on mount -t tmpfs none "$PWD" || fail "the checkout cannot be hidden"
        ;;
    # The store takes a moment to start.
    glustercli*) settle h1; on sh -c "$command" || fail "$command" ;;
    *) on sh -c "$command" || fail "$command" ;;
    esac
done <<<"$commands"
dangling=$(on find /usr/sbin /usr/bin /usr/lib/gd2 /usr/lib/systemd -xtype l -lname '*gd2*')
[ -z "$dangling" ] || fail "links that lead nowhere: $dangling"
on test -s /usr/share/man/man7/gd2.7.gz || fail "no manual"

say "a first volume"
on mkdir -p /data/gv0 /mnt/gv0
on glustercli volume create gv0 localhost:/data/gv0 --allow-root-dir || fail create
on glustercli volume start gv0 || fail start
on mount -t glusterfs localhost:/gv0 /mnt/gv0 || fail mount
on sh -c 'echo hello >/mnt/gv0/file && grep -x hello /mnt/gv0/file /data/gv0/file' || fail "write and read"

say "uninstall"
on umount /mnt/gv0
on glustercli volume stop gv0 --yes || fail stop
on systemctl disable -q gd2.target || fail disable
on sh -c "systemctl stop 'gd2-*'" || fail "systemctl stop"
on umount "$PWD"
here "make -s uninstall" || fail uninstall
[ -z "$(installed)" ] || fail "this is left: $(installed)"
on test -s /var/lib/gd2/store/identity.json || fail "uninstall has removed the node's state"
say "done"
