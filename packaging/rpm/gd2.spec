# packaging/make-rpm defines gd2_version, newest_schema, checkout and programs. The programs are already built.
%global debug_package %{nil}
%global _build_id_links none
%global __os_install_post %{nil}
# The Swift runtime and libgd2 are private to the package.
%global __provides_exclude_from ^/usr/lib/gd2(-docker|-links)?/
%global __requires_exclude ^lib(gd2-|swift|_?Foundation|dispatch|BlocksRuntime)
# Only gateway nodes need Ganesha.
%global __requires_exclude_from ^/usr/lib/gd2/ganesha/

Name: gd2
Version: %{gd2_version}
Release: 1%{?dist}
Summary: Management plane for GlusterFS
License: Apache-2.0
Requires: glusterfs-server >= 10, glusterfs-fuse, etcd >= 3.4, openssl >= 3, procps-ng, systemd, tzdata
Requires(post): systemd
Provides: gd2-links = %{version}-%{release}
Recommends: curl, libcurl-full, python3, restic >= 0.14
Suggests: acl, glusterfs-geo-replication, lvm2, openssh-clients, openssh-server, rsync, smartmontools, xfsprogs
Suggests: dbus-daemon, keepalived, nfs-ganesha-gluster, samba

%description
gd2 manages GlusterFS clusters in place of glusterd: nodes, volumes, bricks
and their health. Its state is kept in etcd.

Installing the package does not start any services. Run "systemctl enable --now gd2.target".

%package docker
Summary: GlusterFS volume plugin for Docker, Swarm and Podman
Requires: glusterfs-fuse, systemd, util-linux
Recommends: gd2-links

%description docker
gd2-docker creates and mounts volumes of a GlusterFS cluster that runs gd2.

Installing the package does not start any services. Run "systemctl enable --now gd2-docker.socket".

%package links
Summary: Fast failover for GlusterFS clients
Requires: systemd
Conflicts: gd2

%description links
gd2-links closes the connections of GlusterFS mounts to a dead server.
Install it on machines that only mount volumes, and run
"systemctl enable --now gd2-links". The gd2 package already includes it.

%install
make -s -C '%{checkout}' install-docker install-links BIN='%{programs}' DESTDIR='%{buildroot}'
'%{checkout}/packaging/strip-runtime' '%{buildroot}/usr/lib/gd2-docker'
'%{checkout}/packaging/strip-runtime' '%{buildroot}/usr/lib/gd2-links'
make -s -C '%{checkout}' install BIN='%{programs}' DESTDIR='%{buildroot}' SSL_DIRECTORY=/etc/pki/tls >/dev/null
'%{checkout}/packaging/strip-runtime' '%{buildroot}/usr/lib/gd2'
mv '%{buildroot}'/usr/share/zsh/vendor-completions '%{buildroot}'/usr/share/zsh/site-functions

%pre
present=$(cat /var/lib/gd2/store/schema 2>/dev/null) || present=0
if [ "$1" -gt 1 ] && [ "${present:-0}" -gt %{newest_schema} ]; then
    echo "gd2: cannot install this version: it does not support the store's schema $present" >&2
    echo "Install the version that the other nodes run (glustercli cluster version)." >&2
    exit 1
fi

%post
systemd-sysusers gd2.conf
systemd-tmpfiles --create gd2.conf || true
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload
    # etcd and the bricks keep running.
    for unit in gd2-store gd2-pmap gd2-brickd gd2-rest gd2-sender gd2-links; do
        systemctl try-restart $unit.service || true
    done
fi

# RPM has no diversions. gd2's gluster command runs the original when gd2 is not managing the node.
%triggerin -- glusterfs-cli
if [ ! -L /usr/sbin/gluster ]; then
    mv /usr/sbin/gluster /usr/sbin/gluster.distrib && ln -s /usr/lib/gd2/gluster /usr/sbin/gluster
fi

%preun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
    systemctl disable --quiet gd2.target gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest || true
    systemctl stop gd2.target 'gd2-*' || true
    # The gateways' agent is in this package. Their addresses move to other nodes.
    rm -f /etc/systemd/system/multi-user.target.wants/gluster-gateway@*.service
    systemctl stop 'gluster-gateway@*' || true
    # That pattern also matches the volume plugin, which has its own package.
    ! systemctl is-enabled --quiet gd2-docker.socket 2>/dev/null || systemctl start gd2-docker.socket || true
fi
if [ "$1" = 0 ]; then sh /usr/lib/gd2/glusterd-unit release || true; fi

%postun
if [ -d /run/systemd/system ]; then systemctl daemon-reload || true; fi
if [ "$1" = 0 ]; then
    [ ! -e /usr/sbin/gluster.distrib ] || mv /usr/sbin/gluster.distrib /usr/sbin/gluster
    # glusterd would lose a new volume with the same name as one of these links.
    [ ! -d /var/lib/glusterd/vols ] || find /var/lib/glusterd/vols -maxdepth 1 \( -lname '../gd2/*' -o -lname '/var/lib/glusterd/gd2/*' \) -delete
fi

%post docker
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload
    # Mounts and containers keep running.
    systemctl try-restart gd2-docker.service || true
fi

%preun docker
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
    systemctl disable --quiet gd2-docker.socket || true
    systemctl stop gd2-docker.socket gd2-docker.service || true
    rm -f /run/docker/plugins/gd2.sock
fi

%post links
ln -sfn /usr/lib/gd2-links/gd2-links /usr/sbin/gd2-links
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload
    systemctl try-restart gd2-links.service || true
fi

%preun links
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then systemctl disable --quiet --now gd2-links.service || true; fi

%files links
%dir /etc/gd2
# In the build root, this link points to the gd2 package's copy.
%ghost /usr/sbin/gd2-links
/usr/lib/gd2-links
/usr/lib/systemd/system/gd2-links.service
%doc /usr/share/doc/gd2-links
%doc /usr/share/man/man8/gd2-links.8.gz

%files docker
%dir /etc/gd2
%config(noreplace) /etc/containers/containers.conf.d/gd2.conf
/usr/sbin/gd2-docker
/usr/lib/gd2-docker
/usr/lib/systemd/system/gd2-docker*
%doc /usr/share/doc/gd2-docker

%files
%exclude /usr/sbin/gd2-docker
%exclude /usr/lib/systemd/system/gd2-docker*
%dir /etc/gd2
/usr/bin/glustercli
/usr/sbin/gd2-*
/usr/lib/gd2
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/gd2.conf
/usr/lib/tmpfiles.d/gd2.conf
/usr/share/gd2
/usr/share/glustercli
/usr/share/bash-completion/completions/glustercli
/usr/share/fish/vendor_completions.d/glustercli.fish
/usr/share/zsh/site-functions/_glustercli
%doc /usr/share/doc/gd2
%doc /usr/share/man/man*/*
