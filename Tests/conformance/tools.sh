# Ansible, Salt, vdsm and the Python package glustercli run unmodified on three nodes, as do puppet-gluster's commands.
# Usage: export TOOLS=DIRECTORY; Tests/conformance/fetch-tools && Tests/e2e/run Tests/conformance/tools.sh
. Tests/e2e/nodes.sh
[ -x "${TOOLS:-}/venv/bin/python" ] || fail "set TOOLS to a directory that Tests/conformance/fetch-tools has filled"
DRIVERS=$PWD/Tests/conformance/tools
nodes_start 3
secret=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
for i in 1 2 3; do
    on $i bash -c 'umask 027; echo "$0" >/etc/gd2/probe-token' "$secret" || fail "cannot write the probe token"
    on $i mount --bind "$BIN/glustercli" /usr/sbin/gluster || fail "cannot install gluster on h$i"
done
# Salt cannot pass force to add-brick, so its bricks need their own file system.
on 1 bash -c 'truncate -s 200M /run/bricks/disk.img && mkfs.ext4 -q /run/bricks/disk.img && mkdir /run/disk &&
    mount -o loop /run/bricks/disk.img /run/disk' || fail "cannot create a file system"

tool() { on 1 env HOME=/run/home LC_ALL=C.UTF-8 PYTHONDONTWRITEBYTECODE=1 "$@" </dev/null 2>&1; }
on 1 mkdir /run/home
failures=()

say "Ansible"
play() { tool ansible-playbook -i localhost, -c local -e ansible_remote_tmp=/run/home/tmp "$DRIVERS/cluster.yml"; }
first=$(play) && grep 'changed=2 ' <<<"$first" || fail "first run: $first"
settle
second=$(play) && grep 'changed=0 ' <<<"$second" || { echo "$second"; failures+=(Ansible); }

libraries=$(dirname "$(find "$TOOLS/libnl" -name libnl-3.so.200)"):$(dirname "$(find "$TOOLS/libnl" -name libnl-route-3.so.200)")
for name in salt vdsm glustercli puppet; do
    say "$name"
    tool LD_LIBRARY_PATH="$libraries" PYTHONPATH="$TOOLS/vdsm/lib" "$TOOLS/venv/bin/python" "$DRIVERS/run_$name.py" ||
        failures+=("$name")
done

say "versions"
tool ansible --version | head -n 1
tool ansible-galaxy collection list gluster.gluster | grep ^gluster
"$TOOLS/venv/bin/pip" freeze | grep -E '^(salt|glustercli)=='
for name in vdsm puppet-gluster; do echo "$name $(git -C "$TOOLS/$name" describe --tags)"; done
[ ${#failures[@]} = 0 ] || fail "these tools failed: ${failures[*]}"
