"""Runs the recorded calls and variations of them on both sides, and prints what differs."""
import ast
import base64
import collections
import itertools
import json
import random
import re
import select
import subprocess
import sys
import time
import zlib
from pathlib import Path

from quorum_change import GIVEN, ROOT, in_turns, nodes_in, read_change, read_text
from quorum_edits import Editor, constant_of, read_call, shrink
from quorum_search import search

DIFFERENCES_MAX, CALLS_MAX, CHARACTERS_MAX, LOST_MAX = 20, 20_000, 2200, 100
# Processor time. The head is slow where it takes SLOW_S, and ten times as long as the base.
GLANCE_S, SLOW_S, HANG_S = 0.03, 0.2, 1.0

Outcome = collections.namedtuple("Outcome", "kind detail seconds arcs", defaults=("", 0, ()))


def complete_base(base, head):
    """Links what both sides share into the base's folder, generated files included."""
    base.mkdir(exist_ok=True)
    for shared in head.iterdir():
        path, own = str(shared.relative_to(ROOT)), base / shared.name
        if path in GIVEN["added"] or shared.name in ("__pycache__", ".quorum-base"):
            continue
        has_added = any(one.startswith(path + "/") for one in GIVEN["added"])
        if shared.is_dir() and not own.is_file() and (own.is_dir() or has_added):
            complete_base(own, shared)
        elif not own.exists():
            own.symlink_to(shared)


class Side:
    def __init__(self, folder):
        command = [sys.executable, Path(__file__).absolute().with_name("quorum_side.py")]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        self.process = subprocess.Popen(command, cwd=folder, text=True, **pipes)
        self.ask(setup_of(recorded["setup"]), change["functions"])

    def ask(self, *request):
        print(json.dumps(request), file=self.process.stdin, flush=True)
        if not select.select([self.process.stdout], [], [], 30)[0]:
            sys.exit("The repository's code stopped answering.")
        return Outcome(**json.loads(self.process.stdout.readline()))

    def run(self, text, limit_s, is_traced=False):
        return self.ask(text, limit_s, is_traced)

    def run_alone(self, text, limit_s):
        """An empty request ends the process, and with it what earlier calls left behind."""
        self.ask()
        return self.run(text, limit_s)


def setup_of(modules):
    return [text for name, text in sorted(recorded["setup"].items()) if not name or name in modules]


def has_time(share):
    return time.monotonic() - started < share * GIVEN["limitMs"] / 1000


def symptom_of(before, after):
    """How the head differs, or None. What the base does not return from is no finding."""
    if before.kind != "returns" or after.kind == "has effects" or before[:2] == after[:2]:
        return None
    return after.kind, after.detail if after.kind == "throws" else ""


def compare(text, limit_s, run=Side.run):
    before = run(base, text, limit_s)
    if before.kind == "returns":
        return symptom_of(before, run(head, text, max(limit_s, 10 * before.seconds)))


def is_steady(text):
    first, second = base.run_alone(text, HANG_S), base.run_alone(text, HANG_S)
    return first[:2] == second[:2]


def uses_new_option(text):
    """Through **kwargs or a dictionary, the base may have ignored an option that it lacks."""
    tree = [read_call(text)[0].tree]
    names = {one.arg for one in nodes_in(tree, ast.keyword)}
    names.update(constant_of(key) for one in nodes_in(tree, ast.Dict) for key in one.keys)
    return not names.isdisjoint(change["newOptions"])


def subject_of(text):
    """The first name in the last statement, which is usually the function that it calls."""
    return re.match(r"[\W\d]*([\w.]*)", read_call(text)[0].statements()[-1])[1]


class Exploration:
    def __init__(self):
        self.random, self.tried, self.calls = random.Random(1), set(), 0
        # Calls that the head returns from, and those of them that take each step of changed code.
        self.accepted, self.by_arc = [], collections.defaultdict(list)
        self.suspects, self.hangs = {}, collections.Counter()
        self.expected = set(filter(is_tested_failure, recorded["failures"]))

    def attempt(self, text, is_recorded=False):
        if text in self.tried or len(text) > CHARACTERS_MAX or not read_call(text)[0]:
            return None
        self.tried.add(text)
        subject = subject_of(text)
        if self.hangs[subject] > 40:
            return None
        before = base.run(text, SLOW_S if is_recorded else SLOW_S / 2)
        self.hangs[subject] += before.kind == "hangs"
        if before.kind != "returns" and not (is_recorded and before.kind == "throws"):
            return None
        self.calls += 1
        after = head.run(text, GLANCE_S + 10 * before.seconds, is_traced=True)
        if after.kind == "hangs":
            self.hangs[subject] += 1
            if sum(key[0][0] == "hangs" for key in self.suspects) > 2:
                return None
            after = head.run(text, max(SLOW_S, 10 * before.seconds))
        if after.kind == "returns" and after.seconds < GLANCE_S:
            self.keep(text, after.arcs, is_recorded)
        symptom = symptom_of(before, after)
        if symptom and not uses_new_option(text):
            path = text if after.kind == "hangs" else tuple(after.arcs)
            key = symptom, subject, is_recorded, path
            self.suspects[key] = min(self.suspects.get(key, text), text, key=len)
        return symptom

    def keep(self, text, arcs, is_recorded):
        if is_recorded:
            self.accepted.append(text)
        for arc in arcs:
            if is_recorded or len(self.by_arc[arc]) < 3:
                self.by_arc[arc].append(text)

    def replay(self):
        for call in itertools.takewhile(lambda _: has_time(0.3), recorded["calls"]):
            symptom = self.attempt(call["text"], is_recorded=True)
            if symptom and symptom[0] == "throws" and call["hasPassed"]:
                self.expected.add(symptom[1])

    def choose_call(self):
        """Prefers short calls, and those that take a step which few others take."""
        groups, pick = list(self.by_arc.values()), self.random.choice
        is_guided = groups and self.random.random() < 0.85
        group = min(pick(groups), pick(groups), key=len) if is_guided else self.accepted
        return min(pick(group), pick(group), key=len)

    def vary(self):
        editor = Editor(self.accepted, recorded["parameters"], change, self.random)
        for seed in itertools.count(1):
            generated, known = [], len(self.tried)
            search(editor.domains(), lambda values: generated.append(values), seed, 50, False)
            for values in generated * 20:
                if not has_time(0.7 if self.suspects else 0.95):
                    return
                self.attempt(editor.vary(self.choose_call(), values))
            if len(self.tried) < known + 20 or len(self.tried) > CALLS_MAX:
                return

    def differences(self):
        """Unexpected failures come first. Symptoms and functions take turns."""
        suspects = sorted(self.suspects.items(), key=lambda one: len(one[1]))
        suspects = in_turns(suspects, lambda one: one[0][:3])
        suspects.sort(key=lambda one: (one[0][0][1] in self.expected, one[0][0][0] == "returns"))
        found, counts = {}, collections.Counter()
        for (symptom, subject, *_), text in in_turns(suspects, lambda one: one[0][0]):
            is_open = is_inner_name_gone(symptom, subject)
            group, most = (subject, 4) if symptom[0] == "returns" else ((symptom, is_open), 1)
            if len(found) == DIFFERENCES_MAX or not has_time(1.1 if found else 1.5):
                break
            call = counts[group] < most and confirm(text, symptom)
            if call and call not in found:
                counts[group] += 1
                found[call] = symptom[1] in self.expected, symptom[0] == "returns", is_open
        ranked = sorted(found, key=found.get)
        return [(call, None if found[call][2] else found[call][0]) for call in ranked]


def is_inner_name_gone(symptom, subject):
    """Nothing tells whether users call a function of a submodule, so its renaming is not judged."""
    return symptom[0] == "throws" and symptom[1].endswith(" :0") and subject.count(".") > 1


def is_tested_failure(failure):
    """Whether a changed test expects it, or any test does and the line that raises it is new."""
    path, _, line = failure.split(" ", 1)[1].rpartition(":")
    if recorded["failures"][failure] or int(line) not in GIVEN["sources"].get(path, ()):
        return recorded["failures"][failure]
    before, after = GIVEN["texts"][path]
    return after.split("\n")[int(line) - 1].strip() not in before


def confirm(text, symptom):
    """The smallest form of a call that shows the symptom in new processes, or None."""
    limit_s = HANG_S
    if symptom[0] == "hangs" and compare(text, limit_s, Side.run_alone) != symptom:
        limit_s = SLOW_S
    if not is_steady(text) or compare(text, SLOW_S, Side.run_alone) != symptom:
        return None
    # A call that is only slow stays as it is, because a smaller one would hardly be measurable.
    if limit_s == SLOW_S:
        return text
    until = time.monotonic() + GIVEN["limitMs"] / 8000
    small = shrink(text, lambda one: time.monotonic() < until and compare(one, GLANCE_S) == symptom)
    holds = is_steady(small) and compare(small, HANG_S / 2, Side.run_alone) == symptom
    return small if holds else text


def say(**fields):
    print(sys.argv[1] + json.dumps(fields))


def read_samples():
    """Calls that only the base's tests make come first. No failure of theirs is expected."""
    empty = {"calls": [], "failures": {}, "setup": {}, "parameters": {}}
    whole, *earlier = [
        json.loads(zlib.decompress(base64.b64decode(one))) if one else empty
        for one in json.loads(read_text(".quorum-recorded"))
    ]
    known = {one["text"] for one in whole["calls"]}
    for sample in earlier:
        lost = [{**one, "hasPassed": False} for one in sample["calls"] if one["text"] not in known]
        whole["calls"] = lost[:LOST_MAX] + whole["calls"]
        for table in ("setup", "parameters"):
            whole[table] = {**sample[table], **whole[table]}
    return whole


recorded = read_samples()
change = read_change()
complete_base(Path(ROOT, ".quorum-base"), Path(ROOT))
base, head = Side(Path(ROOT, ".quorum-base")), Side(ROOT)
started, exploration = time.monotonic(), Exploration()
exploration.replay()
if exploration.accepted:
    exploration.vary()
say(calls=exploration.calls)
differences = exploration.differences()
used = [name for name in recorded["setup"] if any(name + "." in one for one, _ in differences)]
for call, is_expected in differences:
    say(setup="\n".join(setup_of(used)), call=call, isExpected=is_expected)
