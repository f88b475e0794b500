# The Debian packages install, upgrade, downgrade and purge without disturbing a writing client. Installation starts nothing, one
# command starts everything, and a version that cannot read the store is rejected. glusterd is left alone until it is stopped
# and its volume is imported. A purge leaves the bricks running, and glusterd then serves the volume again.
. Tests/hosts/library
on() { timeout -k 1 $((60 * PATIENCE)) Tests/hosts/boot exec h1 "$@" </dev/null; }
diagnose() { on journalctl --no-pager -n 60 | cut -c1-300; }
nothing_failed() { local all; all=$(on systemctl --failed --no-legend) && [ -z "$all" ] || fail "$1: failed units: $all"; }
# Tests/hosts/run installs gd2 on each host, but not on this one.
touch "$LABDIR/bare"
LABBIND=$PWD boot start 1 || fail boot
on make -s -C "$PWD" uninstall || fail "uninstall of what this machine has"
data=$LABDIR/h1/data
COMPRESSION=none packaging/make-deb "$BIN" "$data/first" 1.0 || fail "the packages are not built"
# Repackages the first build with another version, and optionally edits its preinst.
variant() { # DIRECTORY VERSION [SED-SCRIPT-FOR-PREINST]
    mkdir "$data/$1" && dpkg-deb -R "$data/first/gd2_"*.deb "$data/tree" && sed -i "s/1\.0/$2/" "$data/tree/DEBIAN/control" &&
        sed -i "${3:-}" "$data/tree/DEBIAN/preinst" && dpkg-deb -Znone -b "$data/tree" "$data/$1/gd2.deb" && rm -rf "$data/tree" ||
        fail "no package $2"
}
variant second 1.1
variant old 0.9 's/^reads=.*/reads=1/'

on mkdir -p /data/gv0 /data/old /mnt/gv0 /mnt/old
on systemctl start glusterd || fail "glusterd does not start"
on gluster --mode=script volume create old h1:/data/old force && on gluster volume start old || fail "a volume of glusterd's"
on mount -t glusterfs h1:/old /mnt/old && on sh -c 'echo old >/mnt/old/file' || fail "glusterd's volume is not mounted"
glusterd=$(on systemctl show -P MainPID glusterd)

say "installation"
# Run the README's commands, but without apt's prompts.
commands=$(awk '/^## / { on = /^## Install$/ } on && sub(/^    /, "")' README.md)
for command in "apt install ./gd2_*.deb" "systemctl enable --now gd2.target" "glustercli status"; do
    grep -qxF "$command" <<<"$commands" || fail "the README does not say: $command"
done
on sh -c 'cd /data/first && apt install -y --no-install-recommends ./gd2_*.deb' || fail "apt install"
[ -z "$(on systemctl list-units --no-legend 'gd2*')" ] || fail "something was started: $(on systemctl list-units --no-legend 'gd2*')"
nothing_failed installation
[ "$(on systemctl show -P MainPID glusterd)" = "$glusterd" ] || fail "glusterd was touched"
on gluster volume info old || fail "gluster does not ask glusterd any more"
on systemctl enable --now gd2.target || fail "gd2 does not start beside glusterd"
sees() { on glustercli import check | grep "^old .* yes$"; }
wait_for 30 sees || fail "glusterd's volume is not seen: $(on glustercli import check)"
on gluster volume info old && on grep -q old /mnt/old/file || fail "glusterd's volume has gone"
brick=$(on pgrep -x glusterfsd)
on systemd-run --unit writer sh -c 'while echo new >/mnt/old/new && grep -q old /mnt/old/file; do sleep 0.05; done'
on glustercli import start || fail "glusterd is not replaced: $(on glustercli import check)"
on systemctl is-active writer || fail "a client got an error"
on systemctl stop writer
[ "$(on pgrep -x glusterfsd)" = "$brick" ] || fail "the brick was restarted"
[ "$(on systemctl is-enabled glusterd)" = disabled ] || fail "glusterd starts at the next boot"
on systemctl restart gd2-brickd gd2-pmap || fail "restart"
wait_for 20 on systemctl is-active glusterd || fail "glusterd.service does not stand for gd2"
# An upgrade of glusterfs-server does this.
on systemctl try-restart glusterd || fail "restart of glusterd.service"
well() { on glustercli status; }
wait_for 30 well || fail "not well: $(well)"
[ "$(on pgrep -x glusterfsd)" = "$brick" ] || fail "a restart of gd2 ended the brick"
on grep old /mnt/old/file || fail "the import has lost a file"
on umount /mnt/old && on glustercli volume stop old --yes || fail "stop of the imported volume"
on glustercli volume create gv0 localhost:/data/gv0 --allow-root-dir && on glustercli volume start gv0 || fail "a first volume"
on mount -t glusterfs localhost:/gv0 /mnt/gv0 || fail mount
on gluster --mode=script volume status gv0 || fail "gluster does not ask gd2"
say "a volume is mounted"

boot exec h1 sh -c 'while [ ! -e /data/enough ]; do echo x >>/mnt/gv0/file || echo failed; sleep 0.05; done >/data/errors 2>&1' & writer=$!
pids() { on sh -c 'pgrep -x glusterfsd; pgrep -x etcd'; }
on systemctl restart etcd.service || fail "an upgrade of Debian's etcd would fail"
before=$(pids) brick=$(on pgrep -x glusterfsd)
replaced() { # VERSION: checks that it is installed, and that bricks and the client were not disturbed
    [ "$(on dpkg-query -W -f '${Version}' gd2)" = "$1" ] || fail "$1 is not installed"
    wait_for 30 well || fail "not well with $1: $(well)"
    [ "$(pids)" = "$before" ] || fail "bricks or etcd were restarted for $1"
    nothing_failed "$1"
    on test -s /data/errors && fail "the client saw $1: $(on head -n 3 /data/errors)"
    say "$1 runs"
}
on apt-get install -y /data/second/gd2.deb || fail upgrade
replaced 1.1
on apt-get install -y --allow-downgrades /data/old/gd2.deb && fail "programs were installed that cannot read the store"
replaced 1.1
on sh -c 'apt-get install -y --allow-downgrades /data/first/gd2_*.deb' || fail downgrade
replaced 1.0

on sh -c 'echo "log-level = \"debug\"" >/etc/gd2/gd2-rest.toml'
on apt-get remove -y gd2 || fail remove
nothing_failed remove
on apt-get install -y /data/old/gd2.deb && fail "after a removal, programs were installed that cannot read the store"
on sh -c 'apt-get install -y /data/first/gd2_*.deb && systemctl enable --now gd2.target' || fail "installation after a removal"
wait_for 30 well || fail "not well after a removal: $(well)"
on glustercli volume info gv0 && on grep -q debug /etc/gd2/gd2-rest.toml || fail "the removal has lost something"

on touch /etc/gd2/gd2-docker.toml
on apt-get purge -y gd2 || fail purge
on rm /etc/gd2/gd2-docker.toml && on rmdir /etc/gd2 || fail "the purge must keep only the settings of gd2-docker"
[ "$(on pgrep -x glusterfsd)" = "$brick" ] || fail "the purge ended the brick"
touch "$data/enough"; wait $writer
on test -s /data/errors && fail "the client saw the purge: $(on head -n 3 /data/errors)"
on sh -c 'find /usr /etc /var/lib -xdev \( -name "gd2*" -o -name "glustercli*" -o -path "/var/lib/gd2/*" \) -not -path "*/dpkg/*" -not -path /var/lib/gd2 | grep .' | grep -v "^$PWD" && fail "files are left"
nothing_failed purge
on gluster --version | grep "Red Hat" || fail "glusterd's own gluster is not back"
on systemctl start glusterd || fail "glusterd does not start after the purge"
on sh -c 'umount /mnt/gv0 && mount -t glusterfs h1:/old /mnt/old && grep -x old /mnt/old/file' || fail "glusterd does not serve its volume"
on umount /mnt/gv0
on systemctl stop glusterd

say "a new node whose etcd is Debian's own"
on sh -c 'apt-get install -y /data/first/gd2_*.deb && install -d -o etcd /var/lib/etcd && systemctl start etcd &&
    echo "etcd-endpoints = [\"http://127.0.0.1:2379\"]" >/etc/gd2/gd2-store.toml && systemctl enable --now gd2.target' || fail "start with an external etcd"
wait_for 30 on glustercli peer list || fail "no node with an external etcd: $(on glustercli peer list)"
on systemctl restart gd2-etcd
on systemctl is-active etcd || fail "gd2-etcd has stopped the external etcd"
on systemctl restart etcd && on systemctl is-active etcd || fail "the external etcd does not start again"
wait_for 30 on glustercli cluster members || fail "the external etcd is not used again"
say "done"
