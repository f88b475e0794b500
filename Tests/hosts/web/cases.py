"""The cases of Tests/hosts/web.sh. Each starts and ends with the healthy volume photos on three nodes."""
import os
import re
import shlex
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from selenium.webdriver.common.keys import Keys
from browser import (card, change, check_log, driver, fill, idle, lacks, look, outdated, press, preview, push, reach,
                     refused, resize, script, shows, sign_in, stage, text, visit)
from cluster import NET, api, attempt, cli, healed, kill_brick, mount, remove, run, until

MARKUP = """<img src=x> "a" 'b' $(c)"""
TABS = ["", "/heal", "/options", "/snapshots", "/quota", "/clients", "/exports", "/backups", "/geo-replication"]
VIEWS = ["", "volumes", *[f"volumes/photos{tab}" for tab in TABS], "nodes", "nodes/h2", "backups", "trash",
         "activity/jobs", "activity/events"]


def status(token, request, host=1):
    method, path = request.split()
    return run(f"curl -sk -o /dev/null -w '%{{http_code}}' -X {method} -H 'Authorization: Bearer {token}' "
               f"https://{NET}.{host}:24007/v1/{path}")


def add_device_by_path(node):
    push("Add device")
    stage()
    if any(disk["free"] for disk in api(f"disks?peer={node}")[0]["disks"]):
        fill({"Disk": "Another"})


def links():
    link = sign_in()
    session = script("return localStorage.token")
    push("Sign out")
    shows("h1", "Sign in")
    look("sign-in")
    assert status(session, "GET volumes") == "401"
    for address, message in [(link, "already used"), (link[:-5], "incomplete")]:
        driver.get(address)
        shows(".notice", message)
    fill({"Or paste a link or a user's token": f" {cli('web')} " + Keys.ENTER})
    shows(".account", "root")
    assert link[-64:] not in run("journalctl -u 'gd2-*'; glustercli history -o json; cat /var/lib/gd2/rest/view")

    token = cli("web").split("=")[1]
    until("the link on all nodes", lambda: all(status(token, "POST web/session?dry-run", n) == "200" for n in (2, 3)))
    with ThreadPoolExecutor(6) as pool:
        results = sorted(pool.map(lambda host: status(token, "POST web/session", host), [1, 2, 3] * 2))
    assert results == ["201"] + ["401"] * 5, results


def by_size():
    visit("")
    push("Create volume")
    refused({}, '"Name" is required')
    refused({"Name": "logs", "Size": "10"}, "expected a number and a unit")
    refused({"Name": "my logs", "Size": "10 gb"}, "only letters")
    look("dialog-create")
    change("Create volume", {"Name": " logs ", "Layout": "Replica 2 +"}, then="Start volume…")
    change("Start")
    shows("h1", "logs")
    shows(".picture", "3 of 3 online")
    assert "Arbiter" in text(".picture") and "Zone rack2" in text(".picture")
    run("mkdir -p /mnt && " + text(card("Mount") + " code").split("\n")[0].replace("/mnt", "/media") + " && umount /media")
    push("Grow")
    change("Grow volume", {"Size to add": "5G"})
    assert api("volumes/logs")["capacity"] == 15 << 30
    push("Delete")
    preview()
    look("dialog-stop")
    change("Stop volume", name="logs", then="Delete volume…")
    change("Delete volume", name="logs")
    shows("h1", "Volumes")
    lacks(card("All volumes"), "logs")


def trash():
    cli("trash empty")
    cli("volume create notes --size 1G replica 3")
    cli("volume start notes")
    run(f"echo kept >{mount('notes')}/file")
    remove("notes")
    cli("volume create notes --size 1G replica 3")
    visit("trash")
    shows(card("Deleted volumes and bricks"), "3 bricks")
    look("trash")
    push("Restore notes")
    refused({}, "notes")
    change("Restore volume", {"Name": "old-notes"}, then="Start volume…")
    change("Start")
    shows("h1", "old-notes")
    assert run(f"cat {mount('old-notes')}/file") == "kept"
    remove("old-notes")
    remove("notes")
    until("both volumes in the trash", lambda: len(api("trash")["bricks"]) == 6)

    visit("trash")
    push("Set retention")
    refused({"Keep bricks for": "7"}, "a unit")
    preview({"Keep bricks for": "0"})
    shows("dialog.dangerous", "would be deleted immediately")
    push("Back")
    change("Set retention", {"Keep bricks for": "36h"})
    shows("main", "36 hours")
    push("Delete old-notes")
    change("Delete permanently", name="old-notes")
    assert {brick["volume"] for brick in api("trash")["bricks"]} == {"notes"}
    push("Empty trash")
    assert stage() == "review"
    cli("volume create late --size 1G replica 3")
    remove("late")
    until("the late volume in the trash", lambda: len(api("trash")["bricks"]) == 6)
    outdated("Delete permanently", "trash")
    assert "volume late" in text("dialog .plan") and len(api("trash")["bricks"]) == 6
    look("dialog-outdated")
    change("Delete permanently", name="trash")
    shows("main", "The trash is empty")
    cli("trash retention 24h")


def dependents():
    cli("snapshot schedule set nightly photos --every 1d --keep 2")
    visit("volumes/photos")
    shows(card("Used by"), "nightly")
    cli("--yes snapshot schedule delete nightly photos")
    visit("nodes/h2")
    shows(card("Used by"), "/srv/pool1")
    push("Show use of /srv/pool1")
    shows(card("/srv/pool1 is used by"), "h2:/srv/pool1/brick-")


def from_bricks():
    visit("volumes")
    push("Create volume")
    refused({"Name": "media", "From bricks": True, "Bricks": "h1:/srv/disk1/a, h2:/srv/disk1/a"}, "multiple of 3")
    refused({"Bricks": "h{1..3}:/srv/disk1/a"}, "--create-brick-dir")
    change("Create volume", {"Create missing directories": True}, then="Start volume…")
    change("Start")
    run(f"cd {mount('media')} && mkdir d && for n in $(seq 20); do echo $n >d/$n; done")
    push("Grow")
    bricks = "\n".join(f"h{n}:/srv/disk1/b" for n in (1, 2, 3))
    change("Grow volume", {"Bricks": bricks, "Create missing directories": True}, then="Rebalance…")
    change("Start rebalance")
    until("the rebalance", lambda: text(card("Rebalance")).count("Completed") == 3, 60)
    assert run("ls /srv/disk1/b/d") and run("ls /mnt/media/d | wc -l") == "20"

    host, path = kill_brick("media", 4)
    shows(".picture", "2 of 3 online")
    shows(".picture .brick.bad", "Heal backlog unknown")
    look("broken-brick")
    visit("")
    shows(card("Problems"), "--create-brick-dir")
    look("broken-brick-overview")
    push(f"Rebuild brick {host}:{path}")
    change("Rebuild brick")
    healed("media")
    visit("volumes/media")
    push("Replace h3:/srv/disk1/a")
    change("Replace brick", {"New brick": "h3:/srv/disk1/c", "Create missing directories": True}, name="media")
    shows(".picture", "/srv/disk1/c")
    remove("media")


def options():
    visit("volumes/photos/options")
    push("Set option")
    change("Set option", {"Option": "user.note", "Value": MARKUP})
    shows(card("Options"), MARKUP)
    push("Edit user.note")
    change("Set option", {"Value": "-1"})
    fill({"Search options": "PING timeout"})
    shows(card("Options"), "42")
    shows(card("Options"), "Time duration")
    push("Edit network.ping-timeout")
    refused({"Value": "soon"}, "soon")
    preview({"Value": "9"})
    assert stage() == "review"
    cli("volume set photos network.ping-timeout 8")
    change("Set option", outcome="failed")
    assert api("volumes/photos")["options"]["network.ping-timeout"] == "8"
    fill({"Search options": ""})
    push("Changed")
    for option in ("user.note", "network.ping-timeout"):
        push(f"Reset {option}")
        change("Reset option")
    visit("activity/events")
    fill({"Search events": "user.note"})
    shows(card("Events"), MARKUP)
    assert "ping-timeout" not in text(card("Events")) and not script("return document.querySelector('main img')")
    push("History")
    fill({"Search history": "could not"})
    shows(card("History"), "root could not set options of volume photos.")
    push("Jobs")
    fill({"Search jobs": "start photos"})
    shows(card("Jobs"), "Start volume photos")
    fill({"Search jobs": ""})


def graphs():
    def written(path):
        info = api(path)
        return sum(sample.get("write-rate", 0) for sample in info["samples"]) * info["step-seconds"]

    # An open graph keeps its samples for up to two minutes, so the arrow key would pass the write before it appears.
    visit("nodes")
    before = written("volumes/photos/samples")
    run(f"dd if=/dev/zero of={mount('photos')}/big bs=1M count=64 conv=fsync")
    # The last step is still in progress, so its rate overstates the bytes until it ends.
    until("the volume's samples", lambda: 60 << 20 < written("volumes/photos/samples") - before < 80 << 20, 60)
    until("the cluster's samples", lambda: written("samples") > 3 * (60 << 20))
    assert "write-rate" not in api("samples?range=day")["samples"][0], "the time before the first brick is not a gap"
    visit("volumes/photos")
    shows(card("Used space"), "MiB")
    reach("Throughput graph. Use the arrow keys to select a time.")
    until("a step with writes", lambda: press(Keys.LEFT) or re.search(r"Write [\d.]+ [KM]iB/s\s+at ", text(card("Throughput"))))
    assert script("return document.querySelector('.plot canvas').width") > 0
    push("Clients")
    shows(card("Clients"), "FUSE mount")


def mistakes():
    for path, message in [("volumes/nope", "does not exist"), ("nodes/%3Cb%3E", "<b>"), ("volumes/%zz", "%zz"), ("volumes/photos/x", "not available"),
                          ("x/y", "does not exist")]:
        visit(path)
        shows("main", message)
    driver.get(driver.current_url.split("#")[0] + "#photos")
    shows("h1", "photos")
    push("Grow")
    refused({"Size to add": "1,5T"}, "Invalid size")
    refused({"Size to add": "900P"}, "at most")
    refused({"From bricks": True, "Bricks": "h1/srv/x"}, "expected NODE:/PATH")
    refused({"Bricks": "h{7..9}:/srv/x"}, "h7")
    press(Keys.ESCAPE)
    visit("nodes/h1")
    add_device_by_path("h1")
    refused({"Path": "srv/pool2"}, "srv/pool2")
    press(Keys.ESCAPE)
    push("Remove")
    refused({}, "h1")
    press(Keys.ESCAPE)
    push("Add device")
    stage()
    driver.back()
    until("the dialog to close", lambda: not text("dialog[open]"))
    assert not api("volumes/photos/status").get("missing-nodes") and api("volumes/photos")["capacity"] == 500 << 30


def snapshots():
    run(f"echo old >{mount('photos')}/file && umount /mnt/photos")
    visit("volumes/photos/snapshots")
    push("Take snapshot")
    change("Take snapshot", {"Name": "monday", "Description": "-" + MARKUP})
    shows(card("Snapshots"), MARKUP)
    run(f"echo new >{mount('photos')}/file && umount /mnt/photos")
    push("Restore monday")
    shows("dialog", "discards everything written since snapshot monday")
    change("Stop volume", name="photos", then="Restore snapshot…")
    change("Restore", name="photos", then="Start volume…")
    change("Start")
    assert run(f"cat {mount('photos')}/file") == "old"
    for verb in ("Activate", "Deactivate"):
        push(f"{verb} monday")
        change(verb)
    push("Add schedule")
    change("Save schedule")
    shows(card("Schedules"), "photos-nightly")
    look("snapshots")
    push("Remove photos-nightly")
    change("Remove schedule")
    push("Clone monday")
    change("Clone", {"Name of the new volume": "copy"})
    shows("h1", "copy")
    remove("copy")
    visit("volumes/photos/snapshots")
    push("Delete monday")
    change("Delete snapshot", name="monday")


def quota():
    directory = "/<b>a & b+c"
    run(f"mkdir -p {shlex.quote(mount('photos') + directory)}")
    visit("volumes/photos/quota")
    push("Enable quota")
    change("Enable quota")
    push("Set limit")
    change("Set limit", {"Directory": directory, "Limit": "1 gb"})
    shows(card("Quota"), "of 1 GiB")
    look("quota")
    push(f"Remove {directory}")
    change("Remove limit", name="photos")
    shows(card("Quota"), "No directory has a limit")
    push("Disable quota")
    change("Disable quota", name="photos")


def split_brain():
    cli("volume create two replica 2 h{1,2}:/srv/disk1/two force")
    cli("volume set two cluster.quorum-type none cluster.self-heal-daemon off")
    cli("volume start two")
    name = shlex.quote(f"/mnt/two/{MARKUP}")
    mount("two")
    run(f"echo start >{name}")
    for stopped, other in (("h1", "h2"), ("h2", "h1")):
        cli(f"volume reset-brick two {stopped}:/srv/disk1/two start --force --discard-data")
        if stopped == "h2":
            cli("volume reset-brick two h1:/srv/disk1/two stop")
        until("a write", lambda: attempt(f"echo {other} | dd of={name} conv=notrunc,fsync").returncode == 0)
    cli("volume reset-brick two h2:/srv/disk1/two stop")
    visit("")
    push("Review files")
    shows(card("Split brain"), MARKUP)
    look("split-brain")
    push(f"Resolve /{MARKUP}")
    change("Overwrite the other replicas", {"The replica on a brick that you choose": True, "Brick": "h2:/srv/disk1/two"}, name="two")
    until("the chosen replica", lambda: attempt(f"cat {name}").stdout.startswith("h2"))
    remove("two")


def disks():
    visit("nodes/h2")
    fill({"Failure": "/srv/pool1"})
    shows(card("What if"), "Degraded")
    push("Replace /srv/pool1")
    change("Continue", {"New device": "/srv/pool2/"}, then="Move bricks…")
    change("Move bricks", name="/srv/pool1")
    until("the move", lambda: not api("device-moves") and not api("jobs?active"), 90)
    push("Remove /srv/pool1")
    change("Remove device", name="/srv/pool1")
    lacks(card("Devices"), "/srv/pool1")
    add_device_by_path("h2")
    change("Add device", {"Path": "/srv/pool1", "Tags": "ssd, spare"})
    push("Edit /srv/pool1")
    change("Save", {"Disabled: gets no new bricks": True, "Tags": ""})
    shows(card("Devices"), "Disabled")
    healed("photos")


def hardware():
    visit("")
    shows(card("Capacity"), "allocated")
    visit("nodes/h2")
    for disk in api("disks?peer=h2")[0]["disks"][:3]:
        shows(card("Disks"), disk["path"])
    # The hosts have no disk with a serial number, so the page gets a prepared scan. The disk does not exist.
    script("""
        const disks = [{path: "/dev/gd2-free", size: 2 ** 40, model: "Acme 1", serial: "S123", free: true},
                       {path: "/dev/gd2-busy", size: 2 ** 30, free: false, reason: "mounted at /", smart: "failing"}];
        const real = fetch;
        window.fetch = async (url, ...rest) =>
            String(url).includes("disks?") ? new Response(JSON.stringify([{disks}])) : real(url, ...rest);
        location.hash = location.hash.replace("h2", "h1");""")
    for expected in "Acme 1", "S123", "mounted at /", "Failing":
        shows(card("Disks"), expected)
    look("disks")
    push("Add device")
    shows("dialog[open]", "serial S123")
    lacks("dialog[open]", "gd2-busy")
    refused({}, "required")
    press(Keys.ESCAPE)
    push("Add /dev/gd2-free")
    refused({}, "/dev/gd2-free")
    driver.refresh()


def maintenance():
    visit("nodes/h3")
    push("Start maintenance")
    change("Start maintenance")
    shows(".title-line", "Maintenance")
    # The button must not depend on the text of the command.
    script("""
        const real = fetch;
        window.fetch = async (url, ...rest) => {
            const response = await real(url, ...rest);
            return url.includes("doctor") ? new Response((await response.text()).replaceAll("glustercli", "reworded")) : response;
        };""")
    visit("users")
    visit("")
    shows(card("Problems"), "reworded")
    push("End maintenance h3")
    change("End maintenance")
    driver.refresh()
    shows(card("Volumes"), "1 of 1 healthy")


def nodes():
    run("systemd-sysusers; systemd-tmpfiles --create; systemctl start gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest", "h4")
    until("h4", lambda: attempt("glustercli cluster status -o json | jq -e .writable", "h4").returncode == 0, 60)
    visit("nodes")
    push("Add node")
    run(re.search("glustercli .*", change("Continue"))[0], "h4")
    push("h4")
    shows(".title-line", "Up")
    push("Edit")
    change("Save", {"Zone": "rack4"})
    push("Remove")
    change("Remove node", name="h4")
    lacks(card("All nodes"), "h4")
    subprocess.run(["Tests/hosts/boot", "stop", "h4"], check=True)


def users():
    push("Users")
    push("Add user")
    change("Add user", {"Name": "Vic"}, then="Create token…")
    token = re.search(r"gd2_\S+", change("Create token", {"Note": MARKUP}))[0]
    shows(card("Tokens"), MARKUP)
    look("users")
    push("Add user")
    refused({"Name": "vic", "Role": "Admin"}, "already exists")
    press(Keys.ESCAPE)
    until("the focus", lambda: script("return document.activeElement.textContent") == "Add user")
    push("Sign out")
    fill({"Or paste a link or a user's token": token + Keys.ENTER})
    shows(".account", "viewer")
    allowed = "Skip to content|Sign out|Copy .*|Check again|Show .*|1 hour|24 hours|All|Changed|Unhealthy|Started|Stopped"
    for view in VIEWS + ["users"]:
        visit(view)
        names = script("return [...document.querySelectorAll('button')].map(each => each.ariaLabel ?? each.textContent)")
        assert all(re.fullmatch(allowed, name) for name in names) and not text("main .notice.bad"), (view, text("main"))

    cli("user set vic --role operator --volume 'pho*'")
    sign_in("--as vic")
    for view in VIEWS:
        visit(view)
        assert not text("main .notice.bad"), (view, text("main"))
    sign_in()
    push("Users")
    push("Edit vic")
    change("Save", {"Role": "Viewer", "Limit to volumes": "a*, b"})
    push(f"Revoke {api('users')[0]['tokens'][0]['id']}")
    change("Revoke token", name="vic")
    assert status(token, "GET volumes") == "401"
    push("Delete vic")
    change("Delete user", name="vic")


def outage():
    for view in VIEWS + ["activity/history"]:
        visit(view)
        look(f"healthy-{view or 'overview'}")
    visit("")
    subprocess.run(["Tests/hosts/boot", "cut", "h2"], check=True)
    shows(card("Nodes"), "h2 unreachable")
    shows(card("Problems"), "PEER_SILENT")
    problems, errors, warnings = map(int, re.findall(r"\d+", text(card("Health"))))
    assert problems == errors + warnings
    for view in VIEWS + ["activity/history"]:
        visit(view)
        look(f"broken-{view or 'overview'}")
    visit("volumes")
    for show, found in [("Stopped", "No volume matches"), ("Unhealthy", "photos"), ("All", "Degraded")]:
        push(show)
        shows(card("All volumes"), found)
    visit("volumes/photos")
    shows(".picture .brick.bad", "Unreachable")
    shows(card("Throughput"), "Excludes h2")
    visit("trash")
    shows("main", "h2 did not respond")
    assert "trash on h2" in attempt("glustercli trash empty --dry-run").stdout
    subprocess.run(["Tests/hosts/boot", "heal", "h2"], check=True)
    visit("")
    shows(card("Nodes"), "3 of 3 up")

    run("systemctl stop gd2-rest.service 'gd2-rest*.socket'")
    shows(".banners", "has not responded")
    assert "Healthy" not in text(card("Health"))
    look("disconnected")
    run("systemctl start gd2-rest")
    lacks(".banners", "has not responded")


def backups():
    run("echo RESTIC_PASSWORD=secret >/root/credentials && chmod 600 /root/credentials")
    cli("backup target add usb /srv/disk1/backups --credentials /root/credentials")
    cli("volume create papers --size 1G replica 3")
    cli("volume start papers")
    run(f"echo old >{mount('papers')}/file")
    visit("volumes/papers/backups")
    shows(card("Backups"), "Available targets: usb")
    push("Back up now")
    change("Start backup")
    shows(card("Backups"), "Complete", 90)
    look("backups")
    run("echo new >/mnt/papers/file")
    push(f"Restore {api('volumes/papers/backups')[0]['id']}")
    change("Start restore", {"File or directory": "/file", "Replace existing files instead": True}, name="papers")
    until("the restore", lambda: attempt("cat /mnt/papers/file").stdout == "old\n" and not api("jobs?active"), 90)
    push("Run drill usb")
    change("Start drill")
    lacks(card("Targets"), "Never", 90)
    earlier = api("volumes/papers/backups")[0]["id"]
    backup_schedules()
    visit("volumes")
    remove("papers")
    cli("volume create papers --size 1G replica 3")
    visit("volumes/papers/backups")
    shows(card("Backups in usb from other volumes that were also named papers"), earlier, 90)
    visit("backups")
    push("usb")
    shows(card("Backups"), earlier, 90)
    look("backup-target")
    push(f"Restore {earlier}")
    # The new volume has only its name in common with the backup.
    refused({}, '"Into volume" is required')
    cli("volume start papers")
    preview({"Into volume": "papers"})
    assert stage() == "review", text("dialog")
    remove("papers")
    outdated("Start restore")
    change("Start restore")
    until("the restore", lambda: not api("jobs?active"), 90)
    assert run(f"cat {mount('papers')}/file") == "old"
    remove("papers")


def backup_schedules():
    """Part of `backups`, which provides the volume papers and the target usb."""
    # No scheduled backup may start during the test. Tokyo is 9 hours ahead of UTC.
    start = time.strftime("%H:00", time.gmtime())
    cli(f"backup schedule set papers --every 1d --at {start} --time-zone Asia/Tokyo --drill-every never --limit 1500K")
    before = api("backups")[0]["schedule"]
    visit("backups")
    shows(card("Schedules and results"), f"{start} Asia/Tokyo")
    look("all-backups")
    push("Schedule papers to usb")
    refused({"Daily backups to keep": "0"}, "above 0")
    change("Save schedule", {"Daily backups to keep": "", "Interval": "2d"})
    assert api("backups")[0]["schedule"] == {**before, "every": "2d"}
    shows(card("Schedules and results"), "Every 2d")
    push("Schedule papers to usb")
    look("dialog-schedule")
    cli(f"backup schedule set papers --every 2d --at {start} --time-zone Asia/Tokyo --drill-every never")
    refused({}, "another request has changed it")
    press(Keys.ESCAPE)
    push("Add schedule")
    refused({"Volume": "papers"}, "already has one")
    change("Save schedule", {"Back up the configuration store instead": True, "Start time": start, "Time zone": "Asia/Tokyo"})
    for subject in ("Configuration store", "papers"):
        push(f"Remove {subject} to usb")
        change("Stop backing up")
    shows(card("Schedules and results"), "No volume is being backed up")


def geo_replication():
    """The cluster is both sites."""
    for volume in ("near", "far"):
        cli(f"volume create {volume} h1:/srv/disk1/{volume} --create-brick-dir")
        cli(f"volume start {volume}")
    run("ln -sf /usr/lib/gd2/gluster /usr/sbin/gluster && mkdir -p /run/sshd && "
        "ssh-keygen -q -t ed25519 -N '' -f /run/sshd/key && systemd-run -q /usr/sbin/sshd -D -f /dev/null -h /run/sshd/key")
    cli("geo-replication accept far \"$(glustercli geo-replication key near -o name)\"")
    visit("volumes/near/geo-replication")
    push("Create session")
    change("Create session", {"Secondary volume": "h1::far"})
    push("Start h1::far")
    change("Start session")
    shows(card("To h1::far"), "Active", 90)
    look("geo-replication")
    push("Stop h1::far")
    change("Stop session")
    push("Delete h1::far")
    change("Delete session", name="near")
    remove("near")
    remove("far")


def exports():
    visit("volumes/photos/exports")
    push("Create export")
    change("Create gateway", {"Name": "office", "Address": f"{NET}.50/24", "Nodes": "h2, h3"}, then="Create export…")
    refused({}, "clients")
    change("Create export", {"Both": True, "Clients": f"{NET}.0/24"})
    push("Add SMB user")
    change("Add user", {"Name": "ann", "Password": "secret", "Password again": "secret"})
    shows(card("Gateways"), "Active", 60)
    look("exports")
    until("NFS", lambda: attempt(f"timeout 20 nfs-ls 'nfs://{NET}.50/photos?version=4'").returncode == 0, 60)
    push("Delete photos")
    change("Delete export", name="photos")
    visit("activity/events")
    fill({"Search events": "gateway.active"})
    shows(card("Events"), "Gateway office became active on node h")


def event_texts():
    """Each event that the other cases caused has the fields that its sentence needs."""
    events = api("events")
    unreadable = driver.execute_async_script("""
        const [events, done] = arguments;
        import(new URL("ui/activity/events.js", location.href))
            .then(code => events.filter(event => !code.knownEventText(event))).catch(String).then(done);""", events)
    assert events and unreadable == [], unreadable


def main():
    resize(1360)
    sign_in()
    for case in [links, by_size, trash, from_bricks, options, mistakes, graphs, snapshots, quota, split_brain, dependents, disks,
                 hardware, maintenance, users, outage, backups, geo_replication, nodes, exports, event_texts]:
        if re.search(os.environ.get("CASES") or ".", case.__name__):
            print(time.strftime("%H:%M:%S"), case.__name__, flush=True)
            idle()
            case()
            check_log()


if __name__ == "__main__":
    try:
        main()
    except Exception:
        print(text("body"), driver.get_log("browser"))
        raise
    finally:
        driver.quit()
