"""The steps of each test suite."""
import re
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LIBRARIES = {"e2e/node", "e2e/nodes", "e2e/cards", "e2e/pki"}


@dataclass
class Step:
    name: str
    command: list[str]
    # True if the step measures the machine or needs all of it.
    alone: bool = False
    environment: dict[str, str] = field(default_factory=dict)
    # The scripts that the step runs, relative to the checkout. Empty if it depends on all code.
    scripts: list[str] = field(default_factory=list)
    reads_docs: bool = False


def script_names(directory: str) -> list[str]:
    return sorted({f"{directory}/{path.stem}" for path in (ROOT / "Tests" / directory).glob("*.sh")} - LIBRARIES)


def all_scripts() -> set[str]:
    return {f"Tests/{name}.sh" for directory in ("e2e", "hosts", "kubernetes", "soak") for name in script_names(directory)}


def code_of(path: str) -> str:
    return re.sub(r"(?m)^ *#.*", "", (ROOT / path).read_text())


def script_step(names: list[str], environment: dict[str, str]) -> Step:
    """Returns the step for scripts in one directory. Several e2e scripts share a cluster."""
    directory = names[0].split("/")[0]
    paths = [f"Tests/{name}.sh" for name in names]
    shared = ["--shared"] if directory == "e2e" and len(names) > 1 else []
    alone = any("\n# Runs alone" in (ROOT / path).read_text() for path in paths)
    scripts, known = list(paths), all_scripts()
    for path in scripts:
        scripts += sorted(set(re.findall(r"Tests/[\w/-]+\.sh", code_of(path))) & known - set(scripts))
    code = "".join(map(code_of, scripts))
    # Only a debug build has fail points.
    if "BIN" in environment and re.search(r"\.point\b|GD2_FAIL_POINT", code):
        environment = {**environment, "BIN": str(ROOT / ".build/debug")}
    reads_docs = names == ["e2e/manual"] or "Tests/hosts/manual" in code
    return Step(" ".join(names), [f"Tests/{directory}/run", *shared, *paths], alone, environment, scripts, reads_docs)


def steps_of(suite: str, programs: str) -> list[Step]:
    """`programs` is the directory of the build that `all` and `soak` test."""
    def scripts(*directories: str) -> list[Step]:
        return [script_step([name], {"BIN": programs}) for directory in directories for name in script_names(directory)]

    if suite == "gate":
        lines = [line.partition("#")[0].split() for line in (ROOT / "Tests/gate").read_text().splitlines()]
        return [script_step(names, {"SHORT": "1"}) for names in lines if names]
    if suite == "all":
        return [
            Step("unit", ["Tests/unit/run"], alone=True),
            Step("demo", ["Tests/e2e/run", "Tests/demo.sh"], environment={"BIN": programs}, scripts=["Tests/demo.sh"]),
            *scripts("e2e", "hosts"),
        ]
    return [
        Step("unit-long", ["Tests/unit/run"], alone=True, environment={"LONG_UNIT_TESTS": "1"}),
        Step("api", ["Tests/api/run"], alone=True, environment={"BIN": programs}),
        Step("fuzz", ["Tests/fuzz/run"], alone=True, environment={"FUZZ_SECONDS": "10"}),
        *scripts("soak", "kubernetes"),
    ]


def shard(steps: list[Step], number: int, count: int) -> list[Step]:
    """Depends only on the names, so that machines with different results agree."""
    return sorted(steps, key=lambda step: step.name)[number - 1::count]
