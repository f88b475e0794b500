"""The guards of a geo-replication worker against a stuck crawl, false deletions and skipped files."""
import errno
import os
import random
import runpy
import subprocess
import sys
import tempfile
import threading
import unittest
import uuid
from pathlib import Path
from unittest import mock

SOURCE = Path(__file__).resolve().parents[2] / "Sources/Features/GeoReplication/Model/Gsyncd/sitecustomize.py"
with mock.patch.object(sys, "meta_path", sys.meta_path[:]), mock.patch.object(subprocess, "Popen", type("Popen", (), {})):
    WORKAROUNDS = runpy.run_path(str(SOURCE))
scan_or_exit, without_migrations = WORKAROUNDS["scan_or_exit"], WORKAROUNDS["without_migrations"]


class HistoryTests(unittest.TestCase):
    def test_a_scan_without_a_reader_ends_the_process(self):
        code = f"import runpy, signal; runpy.run_path({str(SOURCE)!r})['scan_or_exit'](signal.pause, 0.01)"
        child = subprocess.run([sys.executable, "-B", "-c", code], capture_output=True, text=True, timeout=120)
        self.assertEqual(child.returncode, 1)
        self.assertIn("the history crawl is stuck", child.stderr)

    def test_a_scan_may_wait_for_a_slow_reader(self):
        checks = threading.Semaphore(0)
        is_reading = scan_or_exit.__globals__["is_reading_history"]

        def check():
            found = is_reading()
            checks.release()
            return found

        def scan():
            return sum(checks.acquire(timeout=60) for _ in range(5))

        name = Path("/proc/thread-self/comm")
        self.addCleanup(name.write_text, name.read_text().strip())
        name.write_text("glfs_cloghcon")
        with mock.patch.dict(scan_or_exit.__globals__, is_reading_history=check):
            self.assertEqual(scan_or_exit(scan, 0.01), 5)


class MigrationTests(unittest.TestCase):
    def test_only_the_deletion_of_a_file_that_still_has_its_name_is_dropped(self):
        def getxattr(path, name, follow_symlinks):
            if path == "deleted":
                raise FileNotFoundError
            return {"migrated": b"1\0", "replaced": b"2\0"}[path]

        entries = [{"op": "UNLINK", "gfid": "1", "entry": name} for name in ("migrated", "deleted", "replaced")]
        entries.append({"op": "MKNOD", "gfid": "1", "entry": "migrated"})
        with mock.patch("os.getxattr", getxattr):
            self.assertEqual(without_migrations(entries), entries[1:])
            reused = [entries[0], {"op": "RENAME", "gfid": "3", "entry": "other", "entry1": "migrated"}]
            self.assertEqual(without_migrations(reused), reused)

    def test_a_deletion_waits_for_an_offline_set(self):
        with mock.patch("os.getxattr", side_effect=OSError(errno.ENOTCONN, "offline")), self.assertRaises(OSError):
            without_migrations([{"op": "UNLINK", "gfid": "1", "entry": "migrated"}])

    def test_a_deletion_is_checked_again_only_during_an_outage(self):
        check, entries = WORKAROUNDS["with_checked_deletions"], [{"op": "LINK", "gfid": "1"}, {"op": "UNLINK", "gfid": "2"}]
        primary = mock.Mock(lstat=mock.Mock(side_effect=OSError(errno.EIO, "offline")))
        with mock.patch.dict(sys.modules, primary=primary), mock.patch.dict(check.__globals__, has_all_sets=[False, True].pop):
            self.assertEqual(check(entries), entries)
            self.assertRaises(OSError, check, entries)
        primary.lstat.assert_called_once_with(".gfid/2")


class HealedLinkTests(unittest.TestCase):
    def test_the_mknod_of_a_symbolic_link_gets_a_target_unless_the_link_is_gone(self):
        link = {"op": "MKNOD", "gfid": "kept", "entry": "a", "mode": 0o120777}
        others = [{**link, "mode": 0o100644}, {"op": "UNLINK", "gfid": "gone", "entry": "b"}]
        status = mock.Mock(st_uid=7, st_gid=8, st_mode=0o120777)
        primary = mock.Mock(lstat={".gfid/kept": status, ".gfid/gone": errno.ENOENT}.get)
        with mock.patch.dict(sys.modules, primary=primary), mock.patch("os.readlink", {".gfid/kept": "target"}.get):
            found = WORKAROUNDS["with_healed_links"]([link, {**link, "gfid": "gone"}, *others])
        self.assertEqual(found, [{**link, "op": "LINK", "link": "target", "stat": {"uid": 7, "gid": 8, "mode": 0o120777}}, *others])


class NameTests(unittest.TestCase):
    def test_a_name_keeps_its_bytes_on_its_way_through_a_changelog(self):
        primary, resource = mock.Mock(), mock.Mock(entry_pack_reg=lambda name: name.encode())
        with mock.patch.dict(sys.modules, primary=primary, libcxattr=mock.Mock()):
            WORKAROUNDS["patch_names"](resource)
        names = [b"a" + bytes([byte]) for byte in range(1, 256)] + [b"%41", "é\u3000".encode()]
        with tempfile.NamedTemporaryFile() as file:
            with primary.open(file.name, "w") as changelog:
                for name in names:
                    changelog.write(os.fsdecode(name).replace("%", "%25").replace(" ", "%20").replace("\n", "%0A") + "\n")
            lines = primary.open(file.name, "r").readlines()
        self.assertEqual([resource.entry_pack_reg(primary.unescape_space_newline(line.strip())) for line in lines], names)


class BatchTests(unittest.TestCase):
    def setUp(self):
        root = tempfile.TemporaryDirectory()
        self.addCleanup(root.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(root.name)
        self.crawler = mock.Mock(datas_in_batch=set())
        self.lstat = mock.Mock(return_value=errno.ENOENT)
        self.status = mock.patch("os.getxattr", return_value=b"0").start()
        self.addCleanup(mock.patch.stopall)
        self.remote = self.crawler.secondary.count_reconnections
        self.remote.return_value = ["1"]
        self.primary()

    def primary(self, status=1, up=1, generation=1):
        """The first of two sets is offline. The arguments describe the second."""
        dht = ("[dht]\nsubvolumes[0] = cluster/replicate.v-replicate-0\nsubvolume_status[0] = 0\n"
               f"subvolumes[1] = cluster/replicate.v-replicate-1\nsubvolume_status[1] = {status}\ngen = {generation}\n")
        for name, dump in ("v-dht", dht), ("v-replicate-1", f"[afr]\nup = {up}\n"):
            Path(".meta/graphs/active", name).mkdir(parents=True, exist_ok=True)
            Path(".meta/graphs/active", name, "private").write_text(dump)

    def transfer(self, *attempts):
        """Returns the number of transfers. Each attempt is a function that returns whether rsync succeeded."""
        remaining = iter(attempts)
        wait = self.crawler.syncdata_wait = mock.Mock(side_effect=lambda: next(remaining)())
        WORKAROUNDS["process_batch"](self.crawler, lambda: any(self.crawler.syncdata_wait() for _ in attempts), 2, self.lstat)
        return wait.call_count

    def test_only_a_skipped_batch_is_a_failure(self):
        self.transfer(lambda: None, lambda: True)
        self.crawler.status.inc_value.assert_not_called()
        self.transfer(lambda: None, lambda: None)
        self.crawler.status.inc_value.assert_called_once_with("failures", 1)

    def test_a_transfer_during_an_outage_ends_the_worker(self):
        for fault in {"status": 0}, {"up": 0}:
            self.primary()
            with self.assertRaises(OSError):
                self.transfer(lambda fault=fault: self.primary(**fault) or True)

    def test_a_transfer_is_repeated_after_a_reconnection(self):
        self.assertEqual(self.transfer(lambda: self.primary(generation=2) or True, lambda: True, lambda: True), 2)
        self.remote.side_effect = [["1"], ["2"], ["2"]]
        self.assertEqual(self.transfer(lambda: True, lambda: True, lambda: True), 2)

    def test_a_missing_file_may_be_on_the_offline_set(self):
        self.crawler.datas_in_batch = {"migrated"}
        with self.assertRaisesRegex(OSError, "cannot copy migrated"):
            self.transfer(lambda: True)
        self.lstat.return_value = os.stat(".")
        self.assertEqual(self.transfer(lambda: True), 1)

    def test_a_file_with_new_attributes_is_queued_once(self):
        modes = {"written": 0o100644, "touched": 0o100644, "directory": 0o40755}
        changes = [{"go": name, "stat": {"mode": mode}} for name, mode in modes.items()]
        server = self.crawler.secondary.server

        def process():
            server.meta_ops(changes)
            self.crawler.datas_in_batch.add("written")

        WORKAROUNDS["process_changelog"](self.crawler, process)
        server.meta_ops.assert_called_once_with(changes[2:])
        self.crawler.a_syncdata.assert_called_once_with({"touched"})
        self.assertEqual(self.crawler.datas_in_batch, {"written", "touched"})

    def test_a_file_is_deleted_only_if_all_sets_agree(self):
        self.status.return_value = b"1"
        self.assertEqual(WORKAROUNDS["checked_lstat"](self.lstat, "deleted"), errno.ENOENT)
        self.lstat.side_effect = [errno.ENOENT, "found"]
        self.assertEqual(WORKAROUNDS["checked_lstat"](self.lstat, "returned"), "found")


class FailureTests(unittest.TestCase):
    def test_the_directory_of_the_heal_is_not_copied(self):
        self.assertEqual(WORKAROUNDS["without_heal_directory"]({".gfid/0e4c", ".gfid/0f4c"}, "0f4c"), {".gfid/0f4c"})

    def test_a_name_that_is_gone_is_no_failure(self):
        def getxattr(path, *_, **__):
            if path == "gone":
                raise FileNotFoundError(errno.ENOENT, "gone")
            return b"1\0"

        entries = ("CREATE", "gone"), ("CREATE", "kept"), ("MKDIR", "gone")
        failures = [({"op": op, "gfid": "1", "entry": name}, errno.ENOENT) for op, name in entries]
        with mock.patch("os.getxattr", getxattr):
            self.assertEqual(WORKAROUNDS["lasting_failures"](failures), failures[1:])

    def test_a_deleted_name_that_the_newer_file_has_is_no_failure(self):
        deletion = {"op": "UNLINK", "gfid": "1", "entry": "name"}
        failures = [(deletion, errno.EEXIST, {"gfid_mismatch": True, "secondary_gfid": gfid}) for gfid in "23"]
        with mock.patch("os.getxattr", return_value=b"2\0"):
            self.assertEqual(WORKAROUNDS["lasting_failures"](failures), failures[1:])

    def test_a_later_file_under_the_old_name_is_no_failure_of_a_rename(self):
        failures = [
            ({"op": "RENAME", "stat": {"mode": mode}}, errno.EEXIST, {"gfid_mismatch": True, "dst": is_new_name})
            for mode, is_new_name in ((0o100644, False), (0o100644, True), (0o40755, False))]
        self.assertEqual(WORKAROUNDS["lasting_failures"](failures), failures[1:])


class ShardedRenameTests(unittest.TestCase):
    RENAME = {"op": "RENAME", "gfid": "1", "entry": "T/old", "entry1": WORKAROUNDS["NO_PARENT"] + "x", "stat": {"mode": 0o100644}}

    def completed(self, recorded, names, links=1, is_cached=False, keeps_deleted=False):
        def lstat(_):
            if is_cached and not clock.sleep.called:
                return mock.Mock(st_nlink=1)
            return errno.ENOENT if links is None else mock.Mock(st_nlink=links)

        complete, skipped, clock, primary = WORKAROUNDS["with_known_parents"], set(), mock.Mock(), mock.Mock(lstat=lstat)
        fakes = {"recorded_places": lambda *_: {*recorded.split()}, "has_name": lambda entry: entry["entry"] in names.split(), "time": clock}
        with mock.patch.dict(complete.__globals__, fakes), mock.patch.dict(sys.modules, primary=primary):
            entries = complete([self.RENAME], "/brick", keeps_deleted, skipped)
        return [(entry["op"], entry.get("entry1", entry["entry"])) for entry in entries] + [("skipped", name) for name in skipped]

    def test_each_link_that_still_has_the_new_name_gets_its_directory(self):
        self.assertEqual(self.completed("A/x A/y B/x stale/x", "A/x A/y B/x"), [("RENAME", "A/x"), ("RENAME", "B/x")])

    def test_a_rename_within_a_directory_needs_no_record(self):
        self.assertEqual(self.completed("", "T/x"), [("RENAME", "T/x")])

    def test_a_file_that_has_lost_the_new_name_only_loses_its_old_one(self):
        for state in ("A/y stale/x", "A/y"), ("T/old", "T/old"), ("", "", None), ("", "", 0):
            self.assertEqual(self.completed(*state), [("UNLINK", "T/old")], state)
        self.assertEqual(self.completed("A/y", "A/y", keeps_deleted=True), [])

    def test_a_file_that_has_just_been_deleted_is_not_reported(self):
        self.assertEqual(self.completed("", "", None, is_cached=True), [("UNLINK", "T/old")])

    def test_an_unknown_directory_is_reported(self):
        for recorded in "", "T/old":
            self.assertEqual(self.completed(recorded, "A/x"), [("skipped", "T/old")])

    def test_only_a_data_file_has_a_record(self):
        read = WORKAROUNDS["recorded_places"]
        with tempfile.TemporaryDirectory() as brick, mock.patch.dict(read.__globals__, read_attributes=lambda *_: {"": b"A/\xff"}):
            self.assertEqual(read(brick, "abcd"), set())
            handle = Path(brick, ".glusterfs/ab/cd/abcd")
            handle.parent.mkdir(parents=True)
            handle.touch()
            self.assertEqual(read(brick, "abcd"), {os.fsdecode(b".gfid/A/\xff")})
            handle.chmod(0o1000)
            self.assertEqual(read(brick, "abcd"), set())


class LoggedFileTests(unittest.TestCase):
    def test_each_name_belongs_to_the_gfid_of_its_record(self):
        generator = random.Random(1)
        gfids = [str(uuid.UUID(int=generator.getrandbits(128))) for _ in range(20)]
        for _ in range(200):
            changelog, expected = b"GlusterFS Changelog | version: v1.2 | encoding : 2\n", {}
            for _ in range(generator.randrange(10)):
                gfid, parent, kind = generator.choice(gfids), generator.choice(gfids), generator.choice("DME")
                names = [
                    parent.encode() + b"/" + (generator.randbytes(9).translate(None, b"/\0") or b"x")
                    for _ in range(generator.randint(1, 2) if kind == "E" else 0)]
                changelog += b"\0".join([(kind + gfid).encode(), *([] if kind == "D" else [b"23"]), *names, b""])
                expected.setdefault(gfid, set()).update(names)
            self.assertEqual(WORKAROUNDS["logged_files"](changelog), expected)
            cut = changelog[:generator.randrange(len(changelog))] + generator.randbytes(20)
            self.assertLessEqual(WORKAROUNDS["logged_files"](cut).keys(), expected.keys())

    def copied(self, position, first_start):
        """Returns what happens, in order, in a crawl by a worker that started at 200,000."""
        steps = []
        crawler = mock.Mock(live_changelog_start_time=(200_000, 0), upd_stime=lambda _, path: steps.append(path))
        crawler.get_data_stime.return_value = position
        crawl = WORKAROUNDS["crawl_with_changelogs"]

        def copy(_, changelogs):
            steps.extend(int(path.suffix[1:]) for path in changelogs)

        with tempfile.TemporaryDirectory() as brick, mock.patch.dict(crawl.__globals__, copy_logged_files=copy):
            for day, closed in (("01", 50), ("02", 100_000), ("02", 110_000), ("03", 200_000), ("03", 200_001)):
                path = Path(brick, f".glusterfs/changelogs/1970/01/{day}/CHANGELOG.{closed}")
                path.parent.mkdir(parents=True, exist_ok=True)
                path.touch()
            crawl(crawler, lambda _: [crawler.upd_stime((1, 1), path) for path in ("./a", ".")], Path(brick), first_start)
        return steps

    def test_the_changelogs_that_a_crawl_replaces_are_read_before_it_stores_its_time(self):
        self.assertEqual(self.copied(None, 0), ["./a", 50, 100_000, 110_000, 200_000, "."])
        self.assertEqual(self.copied((0, 0), 100_001), ["./a", 110_000, 200_000, "."])
        self.assertEqual(self.copied((110_001, 5), 0), ["./a", 200_000, "."])


class RepairTests(unittest.TestCase):
    def test_a_batch_ends_with_the_names_that_its_renamed_files_have_now(self):
        def rename(gfid, old, new, mode=0o100644):
            return {"op": "RENAME", "gfid": gfid, "entry": old, "entry1": new, "stat": {"mode": mode} if mode else {}}

        def fail_all(sent):
            return [(entry, errno.EEXIST, {"secondary_isdir": entry["gfid"] == "7"}) for entry in sent]

        entries = [
            rename("1", "back", "away"), rename("2", "temporary", "back"), rename("3", "staged", "target"),
            rename("4", "old", "directory", 0o40755), rename("5", "a", "deleted", None), rename("6", "unmigrated", "b"),
            rename("7", "c", "occupied"), rename("8", "d", "early"), rename("8", "early", "e")]
        owners = {"back": "1", "target": "3", "directory": "4", "unmigrated": "6", "occupied": "7", "early": "8"}
        apply = WORKAROUNDS["apply_with_names"]
        with mock.patch.dict(apply.__globals__, has_name=lambda entry: owners.get(entry["entry"]) == entry["gfid"]):
            failed = [failure[0] for failure in apply(fail_all, entries, lambda link: link["gfid"] == "1")]
        self.assertEqual(failed[:len(entries)], entries)
        links = [(entry["op"], entry["gfid"], entry["entry"]) for entry in failed[len(entries):]]
        self.assertEqual(links, [("LINK", "1", "back"), ("LINK", "3", "target")])

    def test_only_an_old_data_file_has_surely_not_migrated(self):
        migrated = WORKAROUNDS["may_have_migrated"]
        for output, expected in ("", True), ("0 644", True), ("101 644", True), ("100 1000", True), ("100 644", False):
            with mock.patch("subprocess.run", return_value=mock.Mock(stdout=output)):
                self.assertEqual(migrated("/brick", "abcd", 100), expected, output)

    def test_a_brick_has_missed_a_name_that_is_absent_or_belongs_to_another_file(self):
        with tempfile.TemporaryDirectory() as brick:
            handles = Path(brick, ".glusterfs/ab/cd")
            handles.mkdir(parents=True)
            (handles / "abcd-parent").symlink_to(brick)
            for name in "own", "other":
                Path(brick, name).touch()
            os.link(Path(brick, "own"), handles / "abcd-file")
            entries = [{"gfid": "abcd-file", "entry": f".gfid/abcd-parent/{name}"} for name in ("own", "other", "absent")]
            self.assertEqual([WORKAROUNDS["has_missed_name"](brick, entry) for entry in entries], [False, True, True])

    def test_a_new_name_is_repeated_alone_after_its_repair(self):
        rename, create, link = [({"op": op}, errno.EEXIST) for op in ("RENAME", "CREATE", "LINK")]
        crawler = mock.Mock()
        crawler.secondary.server.entry_ops.return_value = [link]
        self.assertEqual(WORKAROUNDS["retry_new_names"](crawler, [rename, create, link]), [rename, link])
        entries = [create[0], link[0]]
        self.assertEqual(
            crawler.mock_calls, [mock.call.handle_entry_failures([create, link], entries), mock.call.secondary.server.entry_ops(entries)])

    def test_a_rename_is_repeated_only_if_the_primary_has_just_its_new_name(self):
        renames = ("old", "new", 0o100644), ("old", "gone", 0o100644), ("new", "new", 0o100644), ("old", "new", 0o40755)
        failures = [({"op": "RENAME", "entry": old, "entry1": new, "stat": {"mode": mode}},) for old, new, mode in renames]
        retry, server = WORKAROUNDS["retry_last_renames"], mock.Mock()
        server.entry_ops.return_value = ["again"]
        with mock.patch.dict(retry.__globals__, has_name=lambda entry: entry["entry"] == "new"):
            self.assertEqual(retry(server, failures), [*failures[1:], "again"])
        server.entry_ops.assert_called_once_with([failures[0][0]])

    def test_a_directory_is_removed_only_if_the_primary_has_deleted_it(self):
        def server(_, path):
            return {"file": os.lstat(SOURCE), "missing": errno.ENOENT}.get(path, os.lstat("/"))

        repairs = [{"op": "UNLINK", "entry": name, "gfid": name} for name in ("file", "missing", "deleted", "moved")]
        primary = mock.Mock(lstat=lambda path: errno.ENOENT if path == ".gfid/deleted" else os.lstat("/"))
        with mock.patch.dict(sys.modules, primary=primary):
            repair = WORKAROUNDS["with_directory_removals"]
            self.assertEqual(repair(server, repairs, False), [*repairs[:2], {**repairs[2], "op": "RMDIR"}])
            self.assertEqual(repair(server, repairs, True), repairs[:2])


class SyncTimeTests(unittest.TestCase):
    def test_a_passive_worker_gets_only_a_time_that_covers_every_set(self):
        readings = [((0, 1), True), ((5, 0), True), ((5, 0), False), ((9, 0), False), ((9, 0), True)]
        read = WORKAROUNDS["only_from_all_sets"](lambda position: position)
        found = []
        for position, has_all_sets in readings:
            with mock.patch.dict(read.__globals__, has_all_sets=mock.Mock(return_value=has_all_sets)):
                found.append(read(position))
        self.assertEqual(found, [errno.ENODATA, (5, 0), (5, 0), errno.ENODATA, (9, 0)])
