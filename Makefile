# gd2: a management plane for GlusterFS. `make` alone lists the targets.
SHELL := /bin/bash
CONFIGURATION ?= debug
PREFIX ?= /usr
DESTDIR ?=
# Where GlusterFS reads its certificates.
SSL_DIRECTORY ?= $(firstword $(wildcard /usr/lib/ssl /etc/pki/tls) /etc/ssl)
BUILD = $(if $(filter release,$(CONFIGURATION)),$(RELEASE) swift build,swift build $(FAST)) --configuration $(CONFIGURATION) --explicit-target-dependency-import-check error
# One compiler process per module, with no index or debug information (docs/internals/build.md). Set FAST= to use gdb.
FAST ?= --disable-index-store -debug-info-format none \
	$(addprefix -Xswiftc ,-wmo -no-emit-module-separately-wmo -num-threads 2 -use-ld=lld) \
	-Xcxx -include-pch -Xcxx $(CURDIR)/.build/standard.pch
STANDARD_HEADERS = algorithm array atomic iterator memory optional string_view type_traits utility
# The compiler that SwiftPM uses for C++.
CLANG = $$(swiftc -print-target-info | sed -n 's|.*"runtimeResourcePath": "\(.*\)/lib/swift".*|\1|p')/bin/clang
TESTS = NO_COLOR=1 $(BIN)/gd2PackageTests.xctest --testing-library swift-testing
BIN = $(CURDIR)/.build/$(CONFIGURATION)
PROGRAMS = gd2-store gd2-rest gd2-pmap gd2-brickd gd2-links
BUILD_PACKAGES = g++ libc6-dev libcap-dev libjs-dygraphs libssl-dev libsystemd-dev libyaml-dev pkg-config zlib1g-dev
DEB_PACKAGES = $(BUILD_PACKAGES) chrpath debhelper python3
DEMO_PACKAGES = $(BUILD_PACKAGES) curl etcd-client etcd-server glusterfs-client glusterfs-server iproute2 jq openssl procps util-linux
PACKAGES = $(DEMO_PACKAGES) acl attr btrfs-progs chrpath dbus kmod lvm2 openssh-server pyflakes3 python3 rsync shellcheck systemd \
	thin-provisioning-tools tzdata user-mode-linux xfsprogs xxd
PACKAGES += iptables keepalived libnfs-dev libnfs-utils nfs-ganesha nfs-ganesha-gluster samba samba-vfs-modules smbclient
# An SMTP server for the tests of e-mail.
PACKAGES += python3-aiosmtpd
# For backups.
PACKAGES += restic
# For the tests of gd2-docker and gd2-csi.
PACKAGES += busybox-static crun docker.io podman protobuf-compiler python3-grpcio python3-protobuf
# Only for `make lint`. ESLint brings in Node.js, which the build does not need.
LINT_PACKAGES = eslint mypy
PACKAGES += $(LINT_PACKAGES)
# Only for the scripts that `make test` skips.
MORE_PACKAGES = ansible chromium chromium-driver debhelper firewalld fish groff-base locales mmdebstrap nftables prometheus python3-pexpect \
	python3-selenium python3-xattr python3-yaml rpm zsh
MORE_PACKAGES += docker-compose gpg gpg-agent lintian
# For Tests/kubernetes.
MORE_PACKAGES += containerd containernetworking-plugins dnsmasq-base iptables
# zfs-fuse conflicts with OpenZFS, which apt would remove.
MORE_PACKAGES += $(if $(wildcard /sbin/zfs),,zfs-fuse)
CONTAINER_UNITS = containerd docker docker.socket podman podman.socket podman-auto-update podman-auto-update.timer podman-restart
export SWIFT_BACKTRACE = enable=no
# A release build links only the libraries that it uses (docs/internals/build.md): clang, which invokes the linker,
# puts --as-needed before the libraries from swiftc. The prefix map keeps the build directory out of compiled C code.
RELEASE = CCC_OVERRIDE_OPTIONS='\#^-Qunused-arguments ^-Wl,--as-needed +-ffile-prefix-map=$(CURDIR)/='

.PHONY: help setup setup-all suites build build-tests demo test test-all lint soak unit fuzz e2e hosts e2e-faults conformance bench scale check fix openapi proto man install install-docker install-csi install-links uninstall deb rpm release test-release packages

help:
	@echo 'setup      install the Debian packages for building and for make test; setup-all: for every test (root)'
	@echo 'build      build all programs (CONFIGURATION=release for speed)'
	@echo 'demo       start a node, create a volume, mount it, write and read a file, clean up (root)'
	@echo 'test       build, and run the unit tests and the scripts in Tests/gate, as CI does (root)'
	@echo 'test-all   run the unit, e2e and hosts tests; resumes after an interruption (root)'
	@echo '           MINUTES=30, SHARD=1/4, ONLY=e2e/*, FAILED=1 and FRESH=1 select steps, also for soak'
	@echo 'unit       build, and run the unit tests, or ONLY=VolgenTests'
	@echo 'soak       run the long tests: sustained load, random faults, fuzzing and Kubernetes (root; SEED=n)'
	@echo 'e2e-faults run only the random-fault tests from soak, on three and five hosts (root; SEED=n)'
	@echo "conformance run GlusterFS's own regression tests: SOURCE=its source directory [ONLY=tests/bugs/cli] (root)"
	@echo 'sim        simulate a cluster with faults: SEED=n [ROUNDS=m] (docs/internals/testing.md)'
	@echo 'fuzz       fuzz the parsers with libFuzzer, for FUZZ_SECONDS each (default 60)'
	@echo 'bench      benchmark gd2 against the packaged glusterd (root)'
	@echo 'scale      measure NODES=1000 nodes, 5,000 volumes and 1,200 bricks (root; docs/scale.md)'
	@echo 'check      run the linters and project convention checks; lint: only the linters, without a build'
	@echo 'fix        format the Swift code'
	@echo 'openapi    write docs/openapi.json from the routes, their types and doc comments'
	@echo 'man        generate the man pages from the built programs, in .build/man'
	@echo 'install    install programs, units, man pages and docs under DESTDIR (root)'
	@echo 'install-docker, install-csi  install the volume plugin for Docker and Podman, or the CSI driver (root)'
	@echo 'install-links  install only gd2-links, on a machine that mounts volumes (root)'
	@echo 'uninstall  remove the installed files'
	@echo 'deb        build the Debian packages gd2, glustercli, gd2-links, gd2-docker and gd2-csi, in .build/deb'
	@echo 'rpm        build the RPM packages gd2, gd2-links and gd2-docker, in .build/rpm'
	@echo 'release    build the packages, apt repository and source archive in .build/dist, signed with KEY=fingerprint'
	@echo 'test-release  test the release scripts with stub programs'

# Keep the distribution's glusterd, etcd and firewalld from starting during installation, because they would
# bind or block gd2's ports. Newly installed units are disabled; existing units are left unchanged.
setup:
	@missing=; for p in $(PACKAGES); do dpkg -s $$p >/dev/null 2>&1 || missing="$$missing $$p"; done; \
	if [ -n "$$missing" ]; then \
		echo "installing:$$missing"; \
		new=; for unit in $(CONTAINER_UNITS) glusterd etcd firewalld prometheus keepalived nfs-ganesha nfs-ganesha-lock rpcbind rpcbind.socket smbd nmbd samba-ad-dc; do systemctl cat $$unit >/dev/null 2>&1 || new="$$new $$unit"; done; \
		own=; [ -e /usr/sbin/policy-rc.d ] || { own=1; printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d; }; \
		apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends $$missing; \
		status=$$?; [ -z "$$own" ] || rm -f /usr/sbin/policy-rc.d; \
		[ $$status = 0 ] || exit $$status; \
		if [ -d /run/systemd/system ]; then \
			for unit in $$new; do ! systemctl cat $$unit >/dev/null 2>&1 || systemctl disable -q $$unit; done; \
		fi; \
	fi
	@if pgrep -x glusterd >/dev/null; then echo 'note: glusterd is running on this host; gd2 needs its ports'; fi

packages:
	@echo $(PACKAGES)

setup-all:
	$(MAKE) --no-print-directory setup PACKAGES='$(PACKAGES) $(MORE_PACKAGES)'

.build/standard.h:
	mkdir -p .build; printf '#include <%s>\n' $(STANDARD_HEADERS) >$@

# Regenerated for each build, because it is valid only for one version of the compiler and the headers.
.PHONY: .build/standard.pch
.build/standard.pch: .build/standard.h
	@$(CLANG) -x c++-header -std=c++17 -fblocks -fPIC -fpch-instantiate-templates $(abspath $<) -o $@

# Filter out the warning about SwiftPM's own flags that the compiler prints for each module.
# gd2-brickd looks for the heal guard beside its executable. Tests/released builds sources that do not have it.
build build-tests: .build/standard.pch
	set -o pipefail; $(BUILD) $(if $(filter build-tests,$@),--build-tests) 2>&1 | sed -u '/whole.module.optimization/d'
	$(if $(filter release,$(CONFIGURATION)),packaging/link-shared .build/release)
	$(if $(wildcard packaging/heal-guard),packaging/heal-guard/install .build/$(CONFIGURATION))

demo:
	$(MAKE) --no-print-directory setup PACKAGES='$(DEMO_PACKAGES)'
	$(MAKE) --no-print-directory build
	BIN=$(BIN) VERBOSE=1 Tests/e2e/run Tests/demo.sh

# `unit` builds the programs, too.
test: setup
	$(MAKE) --no-print-directory unit
	Tests/run gate

# Scripts test the optimized build. Unit tests and fail points need the debug build.
suites: setup-all
	$(MAKE) --no-print-directory build-tests CONFIGURATION=debug
	$(MAKE) --no-print-directory build CONFIGURATION=release

SELECTION = $(ONLY) $(if $(FAILED),--failed) $(if $(FRESH),--fresh) $(SHARD:%=--shard %) $(MINUTES:%=--minutes %)
# Scripts have their own settings with some of these names.
RUN_SUITE = set -f; env -u MAKEFLAGS -u BIN -u ONLY -u FAILED -u MINUTES Tests/run
test-all: suites
	Tests/released 388ab1b4
	$(RUN_SUITE) all $(SELECTION)

unit: build-tests
	$(if $(ONLY),$(TESTS) --filter '$(ONLY)',Tests/unit/run)

fuzz:
	Tests/fuzz/run

sim: SEED ?= 1
sim: ROUNDS ?= 1
sim: build-tests
	@SWIFT_DETERMINISTIC_HASHING=1 SIM_SEED=$(SEED) SIM_ROUNDS=$(ROUNDS) SIM_MUTATION=$(MUTATION) SIM_DEAD=$(DEAD) SIM_LOCKS_FIRST=$(LOCKS_FIRST) $(TESTS) --filter SimulationTests/theSeedsThatAreAskedFor

e2e:
	BIN=$(BIN) Tests/e2e/run

hosts:
	BIN=$(BIN) Tests/hosts/run

soak: suites
	$(RUN_SUITE) soak $(SELECTION)

FAULT_SECONDS ?= 900
e2e-faults: setup build
	FAULT_SECONDS=$(FAULT_SECONDS) LIMIT=$$(($(FAULT_SECONDS) + 2700)) SEED=$(SEED) BIN=$(BIN) \
		Tests/soak/run Tests/soak/faults.sh Tests/soak/faults-five.sh

conformance: PACKAGES += bc dbench libxml2-utils net-tools psmisc yajl-tools
conformance: setup build
	BIN=$(BIN) Tests/conformance/run --source '$(SOURCE)' $(ONLY)

# Benchmarks need a release build.
bench: CONFIGURATION = release
bench: setup build
	BIN=$(CURDIR)/.build/release Tests/bench/run
	BIN=$(CURDIR)/.build/release Tests/bench/stalls
	BIN=$(CURDIR)/.build/release VERBOSE=1 Tests/e2e/run Tests/bench/failover/stalls.sh Tests/bench/failover/heal.sh
	BIN=$(CURDIR)/.build/release VERBOSE=1 PROFILES=links Tests/e2e/run Tests/bench/failover/stalls.sh
	BIN=$(CURDIR)/.build/release VERBOSE=1 Tests/hosts/run Tests/bench/failover/reboot.sh
	BIN=$(CURDIR)/.build/release VERBOSE=1 Tests/$(if $(KUBERNETES),kubernetes,e2e)/run Tests/bench/claims.sh
	BIN=$(CURDIR)/.build/release VERBOSE=1 LIMIT=7200 Tests/e2e/run Tests/bench/backups.sh
	BIN=$(CURDIR)/.build/release VERBOSE=1 Tests/hosts/run Tests/bench/gateway.sh

NODES ?= 1000
SCALE ?= nodes catch-up external-restore volumes side-by-side bricks roles web
scale: CONFIGURATION = release
scale: PACKAGES += chromium chromium-driver python3-selenium
scale: setup build
	env -u NODES PEERS=$(NODES) JOBS=1 LIMIT=3600 VERBOSE=1 BIN=$(BIN) Tests/e2e/run $(SCALE:%=Tests/scale/%.sh)

lint:
	Tests/lint

check: lint
	$(MAKE) --no-print-directory unit ONLY=TidyTests

fix:
	Tests/lint --fix

openapi: build-tests
	WRITE_OPENAPI=1 $(TESTS) --filter OpenAPITests/checkedInDocumentIsTheServedOne

# Requires protoc and the Swift protobuf and gRPC plugins in PATH.
# A contract that uses another contract's types imports them from that contract's target.
OPTIONS = Visibility=Package,UseAccessLevelOnImports=true,ProtoPathModuleMappings=Sources/Shared/Contracts/modules.asciipb
proto:
	for from in Sources/Shared/Contracts/{EtcdAPI/proto,StoreAPI/Wire,BrickAPI,PmapAPI} Sources/gd2-store/Service/NodeAPI; do \
		to=$${from%/proto}; \
		protoc -I $$from -I Sources/Shared/Contracts/StoreAPI/Wire --swift_out=$$to --swift_opt=$(OPTIONS) \
			--grpc-swift-2_out=$$to --grpc-swift-2_opt=$(OPTIONS) $$from/*.proto; \
	done; rm -f Sources/Shared/Contracts/EtcdAPI/mvcc.grpc.swift
	from=Sources/gd2-csi/Service/Wire; protoc -I $$from --swift_out=$$from --swift_opt=$(OPTIONS) \
		--grpc-swift-2_out=$$from --grpc-swift-2_opt=$(OPTIONS),Client=false $$from/csi.proto
	sed -i '/^package import StoreAPI$$/d' Sources/gd2-store/Service/NodeAPI/node.pb.swift # only its service needs it

# Commands, flags and settings come from the programs; the remaining text comes from docs/operators.
man:
	rm -rf .build/man && packaging/man/generate $(BIN) .build/man
	@echo 'to read a page: man -l .build/man/man8/gd2-store.8'

LIBRARIES = $(PREFIX)/lib/gd2
MAN = $(PREFIX)/share/man
DOC = $(PREFIX)/share/doc/gd2
COMPLETIONS = bash-completion/completions/glustercli zsh/vendor-completions/_glustercli fish/vendor_completions.d/glustercli.fish
install:
	install -d $(DESTDIR)$(PREFIX)/sbin $(DESTDIR)$(PREFIX)/bin $(DESTDIR)$(LIBRARIES) \
		$(DESTDIR)$(PREFIX)/lib/systemd/system $(DESTDIR)$(PREFIX)/lib/sysusers.d \
		$(DESTDIR)$(PREFIX)/lib/tmpfiles.d $(DESTDIR)/etc/gd2
	for p in $(PROGRAMS); do packaging/install-program $(BIN)/$$p $(PREFIX)/sbin $(LIBRARIES) "$(DESTDIR)" || exit 1; done
	for old in $(DESTDIR)$(LIBRARIES)/libgd2-*.so; do [ -e $(BIN)/$${old##*/} ] || rm -f $$old; done
	packaging/install-program $(BIN)/glustercli $(PREFIX)/bin $(LIBRARIES) "$(DESTDIR)"
	# Under this name, glustercli accepts gluster's syntax. The Debian package puts the link in PATH.
	ln -sfn glustercli $(DESTDIR)$(LIBRARIES)/gluster
	install -m 644 units/*.service units/*.socket units/*.path units/*.target units/*.slice $(DESTDIR)$(PREFIX)/lib/systemd/system/
	sed -i 's|/usr/lib/ssl/|$(SSL_DIRECTORY)/|' $(DESTDIR)$(PREFIX)/lib/systemd/system/gd2-pmap{.service,-certificates.path}
	install -D -m 644 units/gd2-etcd.conf $(DESTDIR)$(PREFIX)/lib/systemd/system/etcd.service.d/gd2.conf
	install -D -m 644 units/gd2-glustereventsd.conf $(DESTDIR)$(PREFIX)/lib/systemd/system/glustereventsd.service.d/gd2.conf
	install -m 644 units/glusterd-*.conf $(DESTDIR)$(LIBRARIES)/
	install -m 755 packaging/glusterd-unit $(DESTDIR)$(LIBRARIES)/
	install -D -m 644 -t $(DESTDIR)$(LIBRARIES)/gateway Sources/Features/Exports/Agent/*.py
	packaging/ganesha/install $(DESTDIR)$(LIBRARIES)/ganesha
	packaging/tls-guard/install $(DESTDIR)$(LIBRARIES)
	packaging/snaps-guard/install $(DESTDIR)$(LIBRARIES)
	packaging/heal-guard/install $(DESTDIR)$(LIBRARIES)
	# The process that stands in for glusterd takes its name from this link.
	ln -sfn /bin/sleep $(DESTDIR)$(LIBRARIES)/glusterd
	install -m 644 units/gd2.sysusers $(DESTDIR)$(PREFIX)/lib/sysusers.d/gd2.conf
	install -m 644 units/gd2.tmpfiles $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/gd2.conf
	# Versions up to 0.1 installed a rule for the same files as Debian's rule, which makes logrotate fail.
	rm -f $(DESTDIR)/etc/logrotate.d/gd2
	pages=$$(mktemp -d) && packaging/man/generate $(BIN) $$pages && cd $$pages && \
		for page in man*/*; do install -d $(DESTDIR)$(MAN)/$${page%/*}; gzip -9nc $$page >$(DESTDIR)$(MAN)/$$page.gz; done; \
		status=$$?; rm -rf $$pages; exit $$status
	for page in README.md CHANGELOG.md SECURITY.md LICENSE $$(find docs -type f); do \
		install -D -m 644 $$page $(DESTDIR)$(DOC)/$$page; done
	# gd2-rest embeds dygraphs, whose licence must accompany it.
	install -m 644 $(firstword $(wildcard Sources/gd2-rest/Web/LICENSE.txt) /usr/share/doc/libjs-dygraphs/copyright) $(DESTDIR)$(DOC)/dygraphs.copyright
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/share/gd2 packaging/monitoring/*
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/share/glustercli/examples packaging/examples/*
	install -m 644 packaging/cluster.schema.json packaging/libyaml.copyright $(DESTDIR)$(PREFIX)/share/glustercli/
	for file in $(COMPLETIONS); do install -D -m 644 /dev/null $(DESTDIR)$(PREFIX)/share/$$file && \
		$(BIN)/glustercli --generate-completion-script $${file%%[-/]*} >$(DESTDIR)$(PREFIX)/share/$$file || exit 1; done
	@echo 'next: systemd-sysusers && systemd-tmpfiles --create && systemctl daemon-reload &&'
	@echo '      systemctl enable --now gd2.target'

# The plugins run on hosts without gd2, so each has its own copy of the Swift runtime.
install-docker:
	install -d $(DESTDIR)$(PREFIX)/sbin $(DESTDIR)/etc/gd2
	packaging/install-program $(BIN)/gd2-docker $(PREFIX)/sbin $(PREFIX)/lib/gd2-docker "$(DESTDIR)"
	packaging/tls-guard/install $(DESTDIR)$(PREFIX)/lib/gd2-docker
	install -m 755 packaging/resume-containers $(DESTDIR)$(PREFIX)/lib/gd2-docker/
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/lib/systemd/system units/docker/*.service units/docker/*.socket
	install -D -m 644 units/docker/podman.conf $(DESTDIR)/etc/containers/containers.conf.d/gd2.conf
	install -D -m 644 -t $(DESTDIR)$(DOC)-docker docs/operators/docker.md docs/operators/claims.md

install-csi:
	install -d $(DESTDIR)$(PREFIX)/sbin
	packaging/install-program $(BIN)/gd2-csi $(PREFIX)/sbin $(PREFIX)/lib/gd2-csi "$(DESTDIR)"
	packaging/tls-guard/install $(DESTDIR)$(PREFIX)/lib/gd2-csi
	# /usr/sbin/gd2-links belongs to other packages.
	packaging/install-program $(BIN)/gd2-links "" $(PREFIX)/lib/gd2-csi "$(DESTDIR)"

install-links:
	install -d $(DESTDIR)$(PREFIX)/sbin $(DESTDIR)/etc/gd2
	packaging/install-program $(BIN)/gd2-links $(PREFIX)/sbin $(PREFIX)/lib/gd2-links "$(DESTDIR)"
	packaging/tls-guard/install $(DESTDIR)$(PREFIX)/lib/gd2-links
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/lib/systemd/system units/gd2-links.service
	install -D -m 644 -t $(DESTDIR)$(DOC)-links docs/operators/gd2-links.md
	for old in $(DESTDIR)$(PREFIX)/lib/gd2-links/libgd2-*.so; do [ -e $(BIN)/$${old##*/} ] || rm -f $$old; done
	pages=$$(mktemp -d) && packaging/man/generate $(BIN) $$pages && gzip -9n $$pages/man8/gd2-links.8 && \
		install -D -m 644 -t $(DESTDIR)$(MAN)/man8 $$pages/man8/gd2-links.8.gz; status=$$?; rm -rf $$pages; exit $$status

deb: CONFIGURATION = release
deb: PACKAGES = $(DEB_PACKAGES)
deb: setup build
	packaging/make-deb $(BIN) .build/deb

release test-release: PACKAGES = $(DEB_PACKAGES) gpg gpg-agent gpgv lintian
release: CONFIGURATION = release
release: $(if $(KEY),setup build)
	$(if $(KEY),,$(error set KEY to the fingerprint of the GnuPG key that signs the release))
	packaging/make-release $(BIN) .build/dist '$(KEY)'

test-release: setup
	Tests/packaging

rpm: CONFIGURATION = release
rpm: build
	packaging/make-rpm $(BIN) .build/rpm

uninstall:
	@# A running gd2 would keep port 24007 and prevent glusterd from starting.
	@if [ -z "$(DESTDIR)" ] && systemctl list-units --plain --no-legend --state=active 'gd2-*' 'gluster-gateway@*' 2>/dev/null | grep -q .; then \
		echo "cannot uninstall while gd2 runs on this host. Stop it first:" >&2; \
		echo "    systemctl disable gd2.target gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest; systemctl stop 'gd2-*' 'gluster-gateway@*'" >&2; exit 1; fi
	[ -n "$(DESTDIR)" ] || packaging/glusterd-unit release
	for p in $(PROGRAMS); do rm -f $(DESTDIR)$(PREFIX)/sbin/$$p; done
	rm -rf $(DESTDIR)$(PREFIX)/{sbin,lib}/gd2-{csi,docker,links} $(DESTDIR)$(PREFIX)/lib/systemd/system/gd2-docker* \
		$(DESTDIR)/etc/containers/containers.conf.d/gd2.conf $(DESTDIR)$(DOC)-{docker,links}
	rm -rf $(DESTDIR)$(PREFIX)/bin/glustercli $(DESTDIR)$(LIBRARIES) $(DESTDIR)$(PREFIX)/share/{gd2,glustercli}
	for u in units/*.service units/*.socket units/*.path units/*.target units/*.slice; do rm -f $(DESTDIR)$(PREFIX)/lib/systemd/system/$${u##*/}; done
	for d in $(DESTDIR)$(PREFIX)/lib/systemd/system/{etcd,glustereventsd}.service.d; do \
		rm -f $$d/gd2.conf; rmdir --ignore-fail-on-non-empty $$d 2>/dev/null || true; done
	rm -rf $(DESTDIR)$(MAN)/man8/gd2-*.8.gz $(DESTDIR)$(MAN)/man8/glustercli*.8.gz $(DESTDIR)$(MAN)/man7/gd2.7.gz $(DESTDIR)$(MAN)/man5/gd2.toml.5.gz $(DESTDIR)$(DOC)
	rm -f $(DESTDIR)$(PREFIX)/lib/sysusers.d/gd2.conf $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/gd2.conf $(DESTDIR)/etc/logrotate.d/gd2
	rm -f $(addprefix $(DESTDIR)$(PREFIX)/share/,$(COMPLETIONS))
	[ ! -d $(DESTDIR)/var/lib/glusterd/vols ] || find $(DESTDIR)/var/lib/glusterd/vols -maxdepth 1 -lname '/var/lib/glusterd/gd2/*' -delete
