#!/usr/bin/env python3
"""Prints the medians of Tests/bench/run's samples, gd2's ratios to glusterd, and gd2's goals.

  report.py SAMPLES VOLUMES BIN      SAMPLES has lines: MANAGER PART WHAT VALUE
"""

import collections
import os
import statistics
import sys

DAEMONS = ["gd2-store", "gd2-rest", "gd2-pmap", "gd2-brickd"]
CALLS = {
    "getspec/1": "GETSPEC, 1 connection",
    "getspec/16": "GETSPEC, 16 connections",
    "getspec/1x32": "GETSPEC, 1 connection, 32 in flight",
    "portbybrick/1": "PORTBYBRICK, 1 connection",
    "portbybrick/16": "PORTBYBRICK, 16 connections",
}
ROW = "%-52s %9s %9s %-3s %6s %7s"
GOAL = "%-68s %12s  %-16s %s"


class Samples:
    """The samples of one run. A method returns None for a value that was not measured."""

    def __init__(self, path):
        self.values = collections.defaultdict(list)
        with open(path) as lines:
            for line in lines:
                manager, part, what, value = line.split()
                self.values[manager, part, what].append(float(value))

    def median(self, manager, part, what):
        values = self.values.get((manager, part, what))
        return statistics.median(values) if values else None

    def ratio(self, part, what):
        return ratio(self.median("gd1", part, what), self.median("gd2", part, what))

    def megabytes(self, manager, part, programs):
        sizes = [self.median(manager, part, "pss/" + name) for name in programs]
        return None if None in sizes else sum(sizes) / 1024

    def row(self, label, part, what, unit="ms"):
        stock, ours = (self.median(manager, part, what) for manager in ("gd1", "gd2"))
        counts = [len(self.values.get((manager, part, what), [])) for manager in ("gd1", "gd2")]
        return row(label, stock, ours, unit, min(filter(None, counts), default=""))


def ratio(stock, ours):
    return ours / stock if stock and ours is not None else None


def number(value):
    return "-" if value is None else "%.0f" % value if value >= 100 else "%.1f" % value


def row(label, stock, ours, unit, count=""):
    if stock is None and ours is None:
        return None
    share = ratio(stock, ours)
    return ROW % (label, number(stock), number(ours), unit, "" if share is None else "%.2f" % share, count)


def table(title, rows):
    rows = [line.rstrip() for line in rows if line]
    if rows:
        print("\n" + ROW % (title, "glusterd", "gd2", "", "ratio", "samples"), *rows, sep="\n")


def one_host(samples, part):
    yield samples.row("--help", part, "cli")
    for verb in ("create", "start", "set", "status", "list", "stop", "delete"):
        yield samples.row("volume " + verb, part, verb)
    for what, label in CALLS.items():
        yield samples.row(label, part, what, "/s")
        yield samples.row("    CPU time per call", part, "cpu/" + what, "us")
        yield samples.row("    99th percentile latency", part, "p99/" + what, "us")
    yield samples.row("restart, until a volfile is served", part, "ready/serves")
    yield samples.row("restart, until a change succeeds", part, "ready/changes")
    stock = samples.megabytes("gd1", part, ["glusterd"])
    yield row("memory (PSS), with etcd", stock, samples.megabytes("gd2", part, DAEMONS + ["gd2-etcd"]), "MB")
    yield row("memory (PSS), without etcd", stock, samples.megabytes("gd2", part, DAEMONS), "MB")
    for name in DAEMONS + ["gd2-etcd"]:
        yield row("    " + name, None, samples.megabytes("gd2", part, [name]), "MB")


def volume_in_use(samples):
    for what, label in [
        ("add-brick", "add-brick"), ("rebalance", "rebalance, until it completes"),
        ("heal-summary", "heal info summary"), ("profile-info", "profile info"),
    ]:
        yield samples.row("volume " + label, "life", what)


def three_hosts(samples, part):
    yield samples.row("peer add, second and third host", part, "grow")
    yield samples.row("peer add, fourth host", part, "add")
    yield samples.row("peer status", part, "peers")
    for hosts in ("3", "2"):
        for verb in ("create", "start", "set", "status", "stop", "delete"):
            yield samples.row("volume %s, bricks on %s hosts" % (verb, hosts), part, verb + hosts)


def partition(samples):
    yield samples.row("until a change succeeds (gives up after 60 s)", "cut", "change")
    yield samples.row("until the host is reported as down", "cut", "known")


def goal(label, value, unit, limit, is_floor=False):
    wanted = ("%s %g %s" % ("above" if is_floor else "at most", limit, unit)).rstrip()
    if value is None:
        return GOAL % (label, "-", wanted, "not measured")
    is_met = value > limit if is_floor else value <= limit
    shown = "%s %s" % (number(value), unit) if unit else "%.2f" % value
    return GOAL % (label, shown, wanted, "met" if is_met else "MISSED")


def goals(samples, parts):
    yield goal("memory (PSS) of the four daemons, idle", samples.megabytes("gd2", "alone", DAEMONS), "MB", 60)
    yield goal("glustercli --help", samples.median("gd2", "alone", "cli"), "ms", 10)
    for verb in ("create", "delete"):
        yield goal("volume %s, %s, ratio" % (verb, parts["many"]), samples.ratio("many", verb), "", 0.35)
    for verb in ("create", "delete"):
        yield goal("volume %s, bricks on 3 hosts, ratio" % verb, samples.ratio("three", verb + "3"), "", 0.5)
    yield goal("peer add, fourth host", samples.median("gd2", "three", "add"), "ms", 300)
    for part, title in parts.items():
        for what in ("portbybrick/1", "portbybrick/16"):
            label = "%s, %s, ratio of calls/s" % (CALLS[what], title)
            yield goal(label, samples.ratio(part, what), "", 1, is_floor=True)


def main():
    path, volumes, binaries = sys.argv[1:4]
    folder = os.path.basename(os.path.realpath(binaries))
    print("gd2's build: %s (%s)" % (folder if folder in ("debug", "release") else "unknown", binaries))
    print("Values are medians. The ratio is gd2 / glusterd: lower is better, except for calls per second (/s).")
    samples = Samples(path)
    parts = {"alone": "1 volume", "many": "%s volumes" % volumes}
    for part, title in parts.items():
        table("One host, " + title, one_host(samples, part))
    table("One host, a volume with files", volume_in_use(samples))
    table("Three hosts, all up", three_hosts(samples, "three"))
    table("Three hosts, one just disconnected", partition(samples))
    table("Three hosts, one down", three_hosts(samples, "dead"))
    print("\n" + (GOAL % ("Goals", "gd2", "goal", "")).rstrip(), *goals(samples, parts), sep="\n")


if __name__ == "__main__":
    main()
