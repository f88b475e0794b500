"""Unit tests of moving restored files into place."""
import os
import sys
import tempfile
import unittest

sys.path.insert(0, "Sources/Features/Backups/Node/Worker")
from placement import Placement


class Pools(unittest.TestCase):
    def test_a_newer_claim_keeps_its_name(self):
        old, new = "k-a." + "0" * 16, "k-a." + "1" * 16
        for directory, expected in ("claims", new), ("other", old):
            with tempfile.TemporaryDirectory() as root:
                for parent, target in (root + "/staging/files", old), (root, new):
                    os.makedirs(f"{parent}/{directory}")
                    os.symlink(target, f"{parent}/{directory}/k-a")
                descriptor = os.open(root, os.O_RDONLY)
                self.addCleanup(os.close, descriptor)
                Placement(lambda: None, True, "restored").publish(descriptor, "staging", [])
                self.assertEqual(os.readlink(f"{root}/{directory}/k-a"), expected)
                self.assertEqual(os.listdir(f"{root}/{directory}"), ["k-a"])
