"""Runs before the suite to install the recorder, and after it to print a sample of its calls."""
import base64
import contextlib
import json
import site
import sys
import sysconfig
import zlib
from pathlib import Path

from quorum_change import CALLS, CHANGED, in_turns, read_change

CALLS_MAX, CHARACTERS_MAX = 1500, 500_000


def install():
    CHANGED.write_text(json.dumps(read_change()))
    CALLS.touch()
    # Test commands set PYTHONPATH themselves, so only a .pth file reaches every process.
    for folder in map(Path, [sysconfig.get_path("purelib"), site.getusersitepackages()]):
        with contextlib.suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            lines = f"{Path(__file__).absolute().parent}\nimport quorum_hook\n"
            (folder / "quorum.pth").write_text(lines)


def report(mark):
    calls, failures = {}, {}
    shared = {"setup": {}, "parameters": {}}
    for line in sorted(CALLS.read_text().splitlines()):
        with contextlib.suppress(ValueError):
            test = json.loads(line)
            calls.update((one["text"], one) for one in test["calls"])
            for failure in test["failures"]:
                failures[failure] = failures.get(failure) or test["isChanged"]
            for key, table in shared.items():
                table.update(test[key])
    sample, size = [], 0
    for rank in (3, 2, 1, 0):
        ranked = [one for one in calls.values() if one["rank"] == rank]
        ranked.sort(key=lambda one: zlib.crc32(ascii(one["text"]).encode()))
        for call in in_turns(ranked, lambda one: one.pop("group"))[: 800 if rank > 1 else 200]:
            size += len(call["text"])
            if len(sample) < CALLS_MAX and size < CHARACTERS_MAX:
                sample.append(call)
    if sample:
        # Encoded, nothing in it can pass for a line of the runner's report.
        text = json.dumps({"calls": sample, "failures": failures, **shared})
        print("\n" + mark + base64.b64encode(zlib.compress(text.encode())).decode())


{"install": install, "report": report}[sys.argv[1]](*sys.argv[2:])
