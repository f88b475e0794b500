"""Unit tests of doubtful backups, and of the retention that protects good ones."""
import errno
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, "Sources/Features/Backups/Node/Worker")
import catalog
import drill
import evidence
from backup import Backup
from job import Failure
from restic import ResticFailure


def expired(*backups, **policy):
    """Each backup is its kind and its tags. Their IDs and times count from 1."""
    entries = [{"id": n, "seconds": n, kind: "id", "tags": {"origin": "own", "run": n, **tags}}
               for n, (kind, tags) in enumerate(backups, 1)]
    return [entry["id"] for entry in catalog.expired(entries, {"origin": "own", "keep": {"last": 1}, **policy}, 99)]


GOOD, FAILED = ("receipt", {}), ("failed", {})


def doubtful(files):
    return "note", {"files": str(files)}


def finished(spec, earlier=(), version=(0, 16)):
    """Returns the result of a backup of one file."""
    backup = mock.MagicMock(errors_count=0, doubts=[], counts=lambda: {"files": 1, "size": 1, "added": 1})
    backup.restic.version, backup.job.spec, backup._earlier = version, spec, earlier
    backup.job.printable = str
    backup.baseline = lambda: Backup.baseline(backup)
    with tempfile.TemporaryDirectory() as backup.job.private:
        return Backup.finish(backup, mock.Mock(files={}))


class Retention(unittest.TestCase):
    def test_doubtful_backups_expire_except_for_the_largest_and_the_newest(self):
        self.assertEqual(expired(GOOD, doubtful(25), doubtful(5), doubtful(5), FAILED), [3])
        self.assertEqual(expired(doubtful(5), GOOD), [1])

    def test_a_drop_holds_until_it_is_confirmed(self):
        backups = GOOD, doubtful(25), ("receipt", {"drop": "sharp"}), GOOD, doubtful(5), doubtful(5)
        self.assertEqual(expired(*backups, confirmedDropSeconds=2), [5])
        self.assertEqual(expired(*backups, confirmedDropSeconds=3), [1, 2, 3, 5])

    def test_an_operator_displaces_only_the_backups_of_operators(self):
        own = "receipt", {"by": "operator"}
        self.assertEqual(expired(GOOD, doubtful(5), own, own), [3])
        self.assertEqual(expired(own, GOOD), [1])

    def test_a_note_is_no_receipt_for_any_version(self):
        doubts = ["a, b=c", "100% ä"]
        note = catalog.doubt_tags("own", "1", doubts)
        self.assertFalse({"run", "origin"} & set(note) or "," in note["doubts"])
        [backup], _ = catalog.pair([
            {"id": host, "hostname": host, "time": "2026-03-15T13:00:00Z", "tags": list(map("=".join, tags.items()))}
            for host, tags in (("gv0", {"run": "1", "origin": "own"}), (catalog.RECEIPT_HOST, note))])
        self.assertEqual((backup.get("receipt"), backup["doubts"]), (None, doubts))


class Doubts(unittest.TestCase):
    def test_only_a_large_loss_is_a_drop(self):
        for before, after, is_drop in (((100, 0), (50, 0), True), ((100, 0), (70, 0), False), ((9, 9), (0, 0), False),
                                       ((2, 1 << 30), (1, 1 << 29), True)):
            totals = [dict(zip(("files", "size"), values)) for values in (before, after)]
            self.assertEqual(bool(evidence.sharp_drop(*totals)), is_drop, before)

    def test_events_between_the_two_inspections_count(self):
        start = {"migration": "1", "ifOffline": {"0": "lost"}}
        self.assertEqual(evidence.state_doubts(start, start, {"1"}), [])
        self.assertEqual(evidence.state_doubts(start, start, {"0"}), ["lost"])
        self.assertTrue(evidence.state_doubts(start, {"migration": "2"}, set()))

    def test_the_bricks_give_a_lower_bound(self):
        self.assertEqual([len(evidence.file_doubts({"files": 5}, files, [])) for files in (4, 5, 6)], [1, 0, 0])

    def test_other_files_do_not_offset_a_missing_one(self):
        names = {"beforeSeconds": 10**9, "buckets": [0] * 4096}
        names["buckets"][evidence.bucket("old", 4096)] = 1
        for name, year, doubts in ("old", 2000, 0), ("old", 2002, 1), ("deleted since", 2000, 1):
            node = {"type": "file", "name": name, "path": "/files/" + name, "ctime": f"{year}-01-01T00:00:00Z"}
            backup = mock.MagicMock(counts=lambda: {"files": 1})
            backup.job.spec = {}
            backup.restic.messages = lambda _, on_node: on_node(node)
            Backup.judge(backup, {"files": 1, "names": names}, [])
            self.assertEqual(len(backup.doubts), doubts, node)

    def test_names_have_the_same_buckets_as_in_swift(self):
        self.assertEqual(evidence.bucket("ä\ufffd\ufffdx", 4096), 1806)

    def test_only_an_old_restic_corrupts_links(self):
        for version, warns in ((0, 15), True), ((0, 16), False):
            self.assertEqual("UTF-8" in finished({}, version=version)["text"], warns)

    def test_a_backup_into_a_damaged_repository_is_not_good(self):
        self.assertIn("good", finished({"target": {}}))
        self.assertNotIn("good", finished({"target": {"damage": {}}}))

    def test_a_repair_that_deleted_the_last_good_backup_clears_the_damage(self):
        restic = mock.Mock(target={"damage": {"part": drill.WHOLE}})
        with tempfile.TemporaryDirectory() as scratch, mock.patch("drill.Restic", return_value=restic), \
                mock.patch("drill.restore_sample", side_effect=Failure("gone")):
            job = mock.Mock(scratch=scratch)
            job.spec = {"isThorough": True}
            report = drill.drill(job)
        self.assertEqual((report["state"], report["drill"]), ("failed", {"passed": drill.WHOLE}))

    def test_a_drop_is_found_without_the_records_of_the_store(self):
        spec = {"baseline": {"files": 0, "size": 0}, "target": {"name": "t"}, "host": "gv0"}
        large, small = ({"receipt": "id", "tags": {"files": files}} for files in ("30", "2"))
        self.assertIn("hasDropped", finished(spec, [small, large, {"tags": {}}])["saved"])
        self.assertNotIn("hasDropped", finished(spec, [large, small])["saved"])

    def test_a_moved_file_is_expected_at_its_new_path(self):
        for path, is_truncated, repeats in ("/a/x", False, False), ("/b/x", False, True), ("/a/x", True, True):
            names = {"beforeSeconds": 0, "buckets": [0], "moved": [429_991_162], "isMovedTruncated": is_truncated}
            backup = mock.MagicMock(counts=lambda: {"files": 1}, errors_count=0)
            backup.job.spec = {}
            backup.restic.messages = lambda _, on_node: on_node({"path": "/files" + path})
            self.assertEqual((Backup.judge(backup, {"names": names}, []), bool(backup.doubts)), (repeats, repeats))

    def test_a_replaced_file_is_missed_but_a_deleted_one_is_not(self):
        with tempfile.TemporaryDirectory() as root, mock.patch("evidence.WATCH_SECONDS", 0.2):
            open(root + "/replaced", "w").close()
            errors = [(f"{root}/{name}", errno.ENOENT, "") for name in ("replaced", "deleted", "gone/too")]
            vanished = Backup.take_vanished(mock.Mock(files=root, errors=errors, errors_count=3))
            self.assertEqual(evidence.existing(mock.Mock(), vanished), [root + "/replaced"])

    def test_a_stale_directory_was_deleted(self):
        with mock.patch("os.listdir", side_effect=OSError(errno.ESTALE, "")):
            self.assertEqual(evidence.listing("/files/gone"), set())

    def test_a_missed_file_is_expected_in_the_next_pass(self):
        with tempfile.TemporaryDirectory() as root:
            known = evidence.KnownNames(root, [])
            known.add([root + "/files/deep/name"])
            self.assertEqual(known.absent_from(mock.Mock(), "new", None), {root + "/files/deep/name"})

    def test_a_damaged_backup_does_not_fail_the_next_one(self):
        failure = ResticFailure.__new__(ResticFailure)
        restic = mock.Mock(**{"messages.side_effect": failure})
        with tempfile.TemporaryDirectory() as root:
            known = evidence.KnownNames(root, [])
            failure.kind = "damaged"
            self.assertEqual(known.absent_from(restic, "new", "old"), set())
            failure.kind = ""
            self.assertRaises(ResticFailure, known.absent_from, restic, "new", "old")
