"""The deletions of a geo-replication resync, with local directories as the two sites."""
import os
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

SOURCE = Path(__file__).resolve().parents[2] / "Sources/Features/GeoReplication/Model/Gsyncd/sitecustomize.py"
with mock.patch.object(sys, "meta_path", sys.meta_path[:]), mock.patch.object(subprocess, "Popen", type("Popen", (), {})):
    resync = runpy.run_path(str(SOURCE))["resync"]


class ResyncTests(unittest.TestCase):
    def setUp(self):
        root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, root)
        self.addCleanup(os.chdir, os.getcwd())
        self.copy = root / "copy"
        for site in "primary", "copy":
            (root / site / "d").mkdir(parents=True)
            (root / site / "d/replaced").touch()
        os.chdir(root / "primary")
        Path("d/same").touch()
        os.link("d/same", self.copy / "d/same")
        (self.copy / "d/newer").touch()
        self.replicas = Path(".meta/graphs/active/gv0-replicate-0/private")
        self.replicas.parent.mkdir(parents=True)
        self.replicas.write_text("child_count = 3\nup = 1\n")
        patch = mock.patch("os.getxattr", return_value=b"1\0")
        self.dht_status = patch.start()
        self.addCleanup(patch.stop)
        self.is_secondary_online = True
        self.mark, self.purged = None, set()
        self.crawler, self.crawl = mock.Mock(), mock.Mock()
        self.crawler.secondary.server.side_effect = self.serve
        self.crawler.xtime.return_value = (1, 0)

    def serve(self, method, path, *arguments):
        if path == ".gd2-resync-probe":
            if not self.is_secondary_online:
                raise OSError
            return None
        if method == "entries":
            return os.listdir(self.copy / path)
        if method == "lstat":
            if not (self.copy / path).exists():
                return 2
            found = os.lstat(path if path == "./d" else self.copy / path)
            return SimpleNamespace(st_ino=found.st_ino, st_mode=found.st_mode)
        if method == "purge":
            self.purged.add(path)
        if method == "set_xtime_remote":
            self.mark = arguments[1]
        return self.mark

    def test_newer_and_replaced_files_are_deleted(self):
        resync(self.crawler, self.crawl, 7, True, False)
        self.assertEqual((self.purged, self.mark), ({"./d/newer", "./d/replaced"}, (7, 0)))
        self.crawl.assert_called_once()

    def test_ignore_deletes_keeps_extra_files(self):
        resync(self.crawler, self.crawl, 7, True, True)
        self.assertEqual(self.purged, {"./d/replaced"})

    def assert_not_pruned(self):
        with self.assertRaises(OSError):
            resync(self.crawler, self.crawl, 7, True, False)
        self.assertEqual((self.purged, self.mark), (set(), None))

    def test_nothing_is_deleted_while_a_primary_set_is_offline(self):
        self.dht_status.return_value = b"0\0"
        self.assert_not_pruned()

    def test_nothing_is_deleted_while_a_primary_set_has_no_quorum(self):
        self.replicas.write_text("child_count = 3\nup = 0\n")
        self.assert_not_pruned()

    def test_deletions_do_not_finish_while_a_secondary_set_is_offline(self):
        self.is_secondary_online = False
        self.assert_not_pruned()

    def test_a_file_that_returns_with_its_set_is_kept(self):
        for name in "d/same", self.copy / "d/newer", self.copy / "d/replaced":
            os.unlink(name)

        def reconnect(*_):
            if not os.path.exists("d/same"):
                os.link(self.copy / "d/same", "d/same")
            return mock.DEFAULT

        self.dht_status.side_effect = reconnect
        resync(self.crawler, self.crawl, 7, True, False)
        self.assertEqual(self.purged, set())

    def test_a_batch_may_be_retried_but_not_skipped(self):
        self.crawl.side_effect = lambda crawler: crawler.process([], 0)
        self.crawler.process.side_effect = lambda *_: self.crawler.syncdata_wait() or self.crawler.syncdata_wait()
        self.crawler.syncdata_wait.side_effect = [None, True, None, None]
        resync(self.crawler, self.crawl, 7, True, False)
        with self.assertRaises(OSError):
            resync(self.crawler, self.crawl, 8, True, False)

    def test_other_sets_wait_for_this_resync(self):
        self.mark = (6, 0)
        with mock.patch("time.sleep", side_effect=TimeoutError), self.assertRaises(TimeoutError):
            resync(self.crawler, self.crawl, 7, False, False)
        self.crawl.assert_not_called()

    def test_a_restarted_worker_replays_changes_since_the_request(self):
        self.mark, self.crawler.xtime.return_value = (7, 0), (8, 0)
        with self.assertRaises(SystemExit):
            resync(self.crawler, self.crawl, 7, True, False)
        self.assertEqual((self.purged, self.crawler.live_changelog_start_time), (set(), (7, 0)))
