"""Unit tests of the backup worker's logic."""
import calendar
import errno
import os
import random
import socket
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, "Sources/Features/Backups/Node/Worker")
import catalog
import restic
import restore
from placement import Placement

DAY = 86_400
NOW = calendar.timegm((2026, 3, 15, 12, 0, 0))


def backup(name, days_ago, is_complete=True, origin="own"):
    entry = {"id": name, "seconds": NOW - int(days_ago * DAY), "tags": {"origin": origin, "run": name}}
    return {**entry, "receipt": "r" + name} if is_complete else entry


def expired(backups, last_good=None, **keep):
    ordered = sorted(backups, key=lambda entry: entry["seconds"])
    policy = {"origin": "own", "keep": keep, "lastGood": last_good}
    return {entry["id"] for entry in catalog.expired(ordered, policy, NOW)}


class Retention(unittest.TestCase):
    def test_periods_without_a_backup_do_not_count(self):
        backups = [backup(str(days), days) for days in (0, 0.1, 5, 6, 20, 21, 50, 90)]
        self.assertEqual(expired(backups, daily=2, monthly=3), {"0.1", "6", "21", "90"})

    def test_incomplete_backups_do_not_displace_the_last_good_one(self):
        backups = [backup("older", 9, False), backup("good", 8)] + [backup(str(n), n, False) for n in (1, 2, 3)]
        self.assertEqual(expired(backups, last=2), {"older", "3"})

    def test_a_list_with_policies_predicts_the_prune(self):
        backups = [backup("foreign", 3, origin="other"), backup("old", 2), backup("good", 1)]
        policy = {"origin": "own", "keep": {"last": 1}, "lastGood": "good"}
        for more, lost in (({}, backups[1:2]), ({"nextSeconds": NOW + DAY}, backups[1:])):
            job = mock.Mock(spec=["spec"])
            job.spec = {"policies": [{**policy, **more}]}
            with mock.patch("catalog.Restic"), mock.patch("catalog.read", return_value=(backups, [])), \
                    mock.patch("time.time", return_value=NOW):
                self.assertEqual(catalog.list_backups(job), {"expiring": lost})

    def test_a_newer_policy_holds_only_where_it_keeps_more(self):
        for tag, confirmed_days_ago, held in (
                ("last:1+daily:7", 3, {"last": 1, "daily": 7}), ("all", 3, {}), ("last:1", 3, None),
                ("yearly:5", 3, None), ("all", 1, None)):
            backups = [backup("old", 4), backup("newer", 2), backup("since", 0)]
            for entry, keep in zip(backups, ("last:1", tag, "last:1")):
                entry["tags"]["keep"] = keep
            policy = {"origin": "own", "keep": {"last": 1}, "confirmedSeconds": NOW - confirmed_days_ago * DAY}
            self.assertEqual(catalog.newer_keep(backups, policy, NOW), held, tag)
            self.assertEqual(catalog.expired(backups, policy, NOW), backups[:2] if held is None else [], tag)

    def test_either_name_lists_all_backups_of_a_renamed_volume(self):
        backups = [{**backup(host, 1, origin=origin), "host": host}
                   for host, origin in (("old", "own"), ("new", "own"), ("gv1", "other"))]
        for host in ("old", "new"):
            job = mock.Mock(spec=["spec"])
            job.spec = {"host": host}
            with mock.patch("catalog.Restic"), mock.patch("catalog.read", return_value=(backups, [])):
                self.assertEqual(catalog.list_backups(job), {"backups": backups[:2]})

    def test_a_backup_from_the_future_displaces_none(self):
        self.assertEqual(expired([backup("real", 1), backup("future", -400)], last=1), set())

    def test_random_histories_keep_the_last_good_backup_and_those_of_others(self):
        for seed in range(300):
            dice = random.Random(seed)
            backups = [backup(str(n), dice.uniform(0, 500), dice.random() < 0.6, dice.choice(["own", "other"]))
                       for n in range(dice.randint(1, 40))]
            keep = {period: dice.randint(1, 4) for period in dice.sample(["last", *catalog.PERIODS], 2)}
            pinned = dice.choice(backups)["id"]
            gone = expired(backups, pinned, **keep)
            good = [entry for entry in backups if "receipt" in entry and entry["tags"]["origin"] == "own"]
            safe = [entry for entry in backups if entry["tags"]["origin"] == "other"]
            safe += sorted(good, key=lambda entry: entry["seconds"])[-1:]
            self.assertFalse(gone & ({entry["id"] for entry in safe} | {pinned}), seed)
            self.assertFalse(expired([entry for entry in backups if entry["id"] not in gone], pinned, **keep), seed)

    def test_only_a_receipt_makes_a_backup_complete(self):
        def snapshot(name, host, run):
            return {"id": name, "hostname": host, "time": "2026-03-15T13:00:00.123456789+01:00",
                    "tags": ["gd2", "origin=own", "run=" + run]}

        backups, orphans = catalog.pair([
            snapshot("a", "gv0", "1"), snapshot("b", "gv0", "2"), snapshot("c", catalog.RECEIPT_HOST, "2"),
            snapshot("d", catalog.RECEIPT_HOST, "3"), {"id": "foreign", "tags": ["gd2"]}])
        self.assertEqual([(entry["id"], entry.get("receipt"), entry["seconds"]) for entry in backups],
                         [("a", None, NOW), ("b", "c", NOW)])
        self.assertEqual([entry["id"] for entry in orphans], ["d"])


class Output(unittest.TestCase):
    def test_lines_do_not_depend_on_the_chunks(self):
        for seed in range(100):
            dice, found = random.Random(seed), []
            data = bytes(dice.choices(b"ab\n", k=40))
            lines, cut = restic.Lines(found.append), dice.randint(1, 39)
            for chunk in (data[:cut], data[cut:], b""):
                lines.add(chunk)
            self.assertEqual(found, data.split(), seed)

    def test_a_crash_on_a_full_disk_names_the_disk(self):
        for line, free, kind in (("panic: nil", 0, "full"), ("panic: nil", 1 << 30, ""), ("Fatal: odd", 0, "")):
            with mock.patch("shutil.disk_usage", return_value=mock.Mock(free=free)):
                errors = [line] + restic.cause_of_panic([line], "/repository")
            self.assertEqual(restic.ResticFailure(errors, "t", "failed").kind, kind)

    def test_a_crash_after_ssh_has_disconnected_names_the_connection(self):
        errors = ["subprocess ssh: Connection to 127.0.0.1 closed by remote host.", "panic: nil"]
        self.assertEqual(restic.ResticFailure(errors, "t", "failed").kind, "unreachable")

    def test_an_unknown_error_keeps_its_text(self):
        failure = restic.ResticFailure(["noise", '{"message_type":"exit_error","message":"Fatal: odd"}'], "t", "failed")
        self.assertEqual(failure.cause, "failed (odd)")


class Outages(unittest.TestCase):
    def test_a_lasting_outage_ends_the_run_although_retries_look_like_progress(self):
        with socket.socket() as server:
            server.bind(("127.0.0.1", 0))
            outage = restic.Outage(f"s3:http://127.0.0.1:{server.getsockname()[1]}/bucket")
            self.assertEqual([outage.cause(*times) for times in ((9, 10), (9, 45), (69, 70))], ["", "", ""])
            self.assertEqual(restic.ResticFailure([outage.cause(74, 75)], "t", "").kind, "unreachable")
            server.listen()
            self.assertEqual(outage.cause(74, 80), "")


class Placing(unittest.TestCase):
    def place(self, existing, restored, path, overwrites):
        """Returns the files afterwards. A value that starts with @ is a symbolic link."""
        with tempfile.TemporaryDirectory() as root:
            for prefix, files in (("", existing), ("staging/files/", restored)):
                for name, text in files.items():
                    place = f"{root}/{prefix}{name}"
                    os.makedirs(os.path.dirname(place), exist_ok=True)
                    if text.startswith("@"):
                        os.symlink(text[1:], place)
                    else:
                        with open(place, "w") as file:
                            file.write(text)
            descriptor = os.open(root, os.O_RDONLY)
            Placement(lambda: None, overwrites, "old").publish(descriptor, "staging", path)
            os.close(descriptor)
            found = {}
            for directory, _, names in os.walk(root):
                for place in (f"{directory}/{name}" for name in names):
                    with open(place) as file:
                        found[place[len(root) + 1:]] = file.read()
            return found

    def test_a_second_restore_keeps_the_first(self):
        self.assertEqual(self.place({"d/f": "1", "d/f.old": "2"}, {"d/f": "3"}, ["d", "f"], False),
                         {"d/f": "1", "d/f.old": "2", "d/f.old-2": "3"})
        self.assertEqual(self.place({"old/f": "1"}, {"f": "2"}, [], False), {"old/f": "1", "old-2/f": "2"})

    def test_the_longest_name_gets_its_suffix(self):
        name = "n" * 255
        self.assertEqual(self.place({name: "1"}, {name: "2"}, [name], False), {name: "1", name[:251] + ".old": "2"})

    def test_overwriting_replaces_a_link_and_not_what_it_points_to(self):
        self.assertEqual(self.place({"real": "1", "f": "@real"}, {"f": "2"}, [], True), {"real": "1", "f": "2"})
        self.assertEqual(self.place({"real/f": "1", "d": "@real"}, {"d/f": "2"}, ["d", "f"], True),
                         {"real/f": "1", "d.old/f": "2"})

    def test_overwriting_deletes_no_directory(self):
        self.assertEqual(self.place({"d/f": "1"}, {"d": "2"}, [], True), {"d/f": "1", "d.old": "2"})


class Staging(unittest.TestCase):
    def test_a_failed_removal_is_repeated_and_then_reported(self):
        full = OSError(errno.ENOSPC, "full")
        for failures, expected in (1, None), (restore.REMOVAL_PASSES, full):
            with tempfile.TemporaryDirectory() as root, mock.patch("time.sleep"):
                os.mkdir(root + "/staging")
                with mock.patch("os.rmdir", wraps=os.rmdir, side_effect=[full] * failures + [mock.DEFAULT]):
                    self.assertIs(restore.remove_tree(root + "/staging"), expected)
                self.assertEqual(os.listdir(root), ["staging"] if expected else [])
