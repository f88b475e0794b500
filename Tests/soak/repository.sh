# Minimal Debian 12 hosts without the toolchain install gd2 from a release's signed repository, and follow the tutorial.
# DIST=directory tests an existing release, such as .build/dist. Otherwise the script builds one with a temporary key.
# DEBIAN=directory keeps the hosts' root for the next run.
# Needs up to 5400 s.
SUITE=${SUITE:-bookworm}

# The commands that the manual gives for the nodes, with gd2 from the repository.
apt_commands() {
    Tests/harness/transcript list docs/operators/tutorial.md 'Install gd2' | sed -n 's/^all\$ \(apt install\)/\1/p' | sed 's|\./gd2_\*\.deb|gd2|'
}
repository_commands() {
    awk '/^## / { on = /^## Install from a repository$/ } on && sub(/^    /, "")' docs/operators/install.md |
        sed "s|URL|http://h4:8000|; s/bookworm/$SUITE/"
}

build_release() {
    local -x GNUPGHOME=$LABDIR/gnupg COMPRESSION=gzip
    mkdir -m 700 "$GNUPGHOME"
    gpg --quiet --batch --passphrase '' --quick-generate-key test@gd2.invalid ed25519 sign never &&
        packaging/make-release "$BIN" "$DIST" test@gd2.invalid
    set -- $?
    gpgconf --kill gpg-agent
    return "$1"
}

# The hosts cannot reach a mirror, so the root has Debian's packages in apt's cache. btrfs stands in for LVM.
build_root() {
    local mirror packages
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -n 1)
    packages=$(apt_commands | sed 's/^apt install//; s/ gd2//' | xargs)
    mmdebstrap --quiet --mode=root --variant=minbase --skip=cleanup/apt --dpkgopt=force-unsafe-io \
        --aptopt='Acquire::Check-Valid-Until "false"' --aptopt='APT::Get::Assume-Yes "true"' \
        --include=systemd,dbus,openssh-server,curl,jq,btrfs-progs \
        --customize-hook="APT_CONFIG=\$MMDEBSTRAP_APT_CONFIG apt-get install -qqd --install-recommends $(echo "$DIST"/apt/pool/gd2_*.deb) $packages" \
        "$SUITE" "$LABROOT" "$mirror"
}

prepare_machines() {
    local HOST command
    [ -n "${DIST:-}" ] || DIST=$LABDIR/dist
    [ -d "$DIST" ] || build_release || fail "cannot build the release"
    DIST=$(realpath "$DIST")
    export LABROOT=${DEBIAN:-$LABDIR/debian}
    [ -e "$LABROOT/etc/debian_version" ] || build_root || fail "cannot install Debian"
    touch "$LABDIR/bare"
    # The client and the web server use this machine's programs.
    boot start 3 >/dev/null && LABROOT=/ boot start 4 >/dev/null || fail boot
    cp -r "$DIST" "$DATA/dist" && HOST=h4 check "no web server" 'systemd-run -q python3 -m http.server -d /data/dist 8000'
    for HOST in $NODES; do
        say "$HOST installs gd2"
        check "more than Debian is installed" '! command -v swift glusterfs etcd'
        await "cannot reach the repository" 'curl -fsI http://h4:8000/apt/gd2.asc'
        while read -r command; do
            check "cannot install" "export DEBIAN_FRONTEND=noninteractive; { $command; } >/data/apt.log 2>&1 || { tail -n 30 /data/apt.log; false; }" </dev/null
        done < <(repository_commands; apt_commands)
    done
    # A host's root is in memory, and the tutorial cuts the power of h3.
    mkdir "$LABDIR/extra"
    on h3 tar -cC / usr var/lib/{dpkg,samba,nfs} var/log | tar -xC "$LABDIR/extra" || fail "cannot save the installed files"
}
. Tests/hosts/tutorial.sh
