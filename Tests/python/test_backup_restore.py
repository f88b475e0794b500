"""Unit tests of the backup worker's drills and restores."""
import os
import selectors
import stat
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, "Sources/Features/Backups/Node/Worker")
import drill
import omissions
import quota
from job import Failure
from restic import Restic

START = 1000
OLD, RECENT, LATER = (seconds * 10**9 for seconds in (1, START - 1, START + 5))


def entry(ctime, kind=stat.S_IFREG):
    return mock.Mock(st_ctime_ns=ctime, st_mode=kind, st_nlink=1)


class Omissions(unittest.TestCase):
    def test_only_a_file_from_before_the_backup_is_missing(self):
        root = {".": entry(OLD), "old": entry(OLD), "new": entry(LATER), "socket": entry(OLD, stat.S_IFSOCK)}
        self.assertEqual(omissions.missing({"": root}, {"": OLD}, START), ["/old"])

    def test_a_directory_that_was_rolled_back_or_replaced_proves_nothing(self):
        for ctime, paths in (OLD, []), (LATER, []), (RECENT, ["/b"]):
            root = {".": entry(ctime), "a": entry(OLD), "b": entry(OLD)}
            self.assertEqual(omissions.missing({"": root}, {"": RECENT, "/a": OLD}, START), paths)

    def test_the_suspects_fit_into_a_call(self):
        self.assertEqual(len(omissions.some(["/" + "x" * 4000] * 100)), 7)


class Parts(unittest.TestCase):
    def test_a_round_keeps_its_parts_and_stops_at_damage(self):
        restic, parts = mock.Mock(target={}), []
        for packs in 40, 9999, 9999, 9999:
            restic.run = lambda _, on_data: on_data(b"id\n" * packs)
            parts.append(drill.next_part(restic))
            restic.target["checkedPart"] = parts[-1]
        self.assertEqual([(part["number"], part["count"]) for part in parts], [(1, 3), (2, 3), (3, 3), (1, 32)])
        restic.target["damage"] = {"part": parts[1]}
        self.assertEqual(drill.next_part(restic), parts[1])


class Output(unittest.TestCase):
    def test_output_just_before_the_exit_is_read(self):
        pipe, parts = subprocess.PIPE, []
        with subprocess.Popen(["sh", "-c", "cat; echo last"], stdin=pipe, stdout=pipe, stderr=pipe) as process:
            class Late(selectors.DefaultSelector):
                def select(self, timeout=None):
                    events = super().select(0)
                    process.stdin.close()
                    process.wait()
                    return events

            with mock.patch("selectors.DefaultSelector", Late), mock.patch("restic.now", return_value=0):
                Restic._read(mock.Mock(deadline=None), process, parts.append, parts.append, None)
        self.assertEqual(b"".join(parts), b"last\n")


class Quotas(unittest.TestCase):
    def test_replaced_files_need_no_room(self):
        with tempfile.TemporaryDirectory() as path, mock.patch("quota.room", return_value=[0, 0]):
            for directory in path + "/d", path + "/staging/files/d":
                os.makedirs(directory)
                with open(directory + "/f", "w") as file:
                    file.write("text")
            root = os.open(path, os.O_RDONLY)
            self.addCleanup(os.close, root)
            quota.Quota(lambda: None, root, ["d", "f"], True).require_room("staging")
            with self.assertRaisesRegex(Failure, "to /d,"):
                quota.Quota(lambda: None, root, ["d", "f"], False).require_room("staging")
