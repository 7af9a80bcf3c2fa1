"""Runs a script. Each top-level statement and each imported name may fail by itself."""

import ast
import itertools
import json
import os
import posix
import re
import sys
import traceback
import types
import warnings

from quorum_values import add_roots, awaited, evaluate, execute, literal, thrown, without_addresses

source = open(".quorum-script", encoding="utf-8").read()
add_roots(open(".quorum-root", encoding="utf-8").read())
sys.argv = ["script"]
warnings.formatwarning = lambda text, kind, *_, **__: "%s: %s\n" % (kind.__name__, text)
out, skip, numbers = os.fdopen(os.dup(1), "w"), os.environ["QUORUM_SKIP"], itertools.count(1)


def say(kind, text):
    print("@@quorum-row " + kind, json.dumps(text), file=out, flush=True)


def collect_markers(number, hook=os.environ.get("QUORUM_AT_ROW"), system=os.system):
    """Collects the markers of coverage that ran, and lets each run again."""
    if hook:
        system("set -- %d; %s" % (number, hook))
        for name in [one for one in vars(posix) if one.rstrip("0123456789") == "quorum"]:
            delattr(posix, name)


def show(*given):
    call, number = given[-1], next(numbers)
    if ",%d," % number in skip:
        return
    collect_markers(0)
    label = given[0] if len(given) > 1 else getattr(call, "__name__", "value")
    say("input", str(label))
    try:
        with warnings.catch_warnings():
            text = literal(awaited(call() if callable(call) else call))
    except SystemExit as error:
        text = "exits with code %r" % (error.code or 0,)
    except BaseException as error:
        text = thrown(error)
    collect_markers(number)
    say("result", without_addresses(text))


def add_labels(tree):
    for node in ast.walk(tree):
        if not isinstance(node, ast.Call) or getattr(node.func, "id", "") != "show":
            continue
        if len(node.args) != 1 or isinstance(node.args[0], (ast.Starred, ast.Name)):
            continue
        shown = node.args[0].body if isinstance(node.args[0], ast.Lambda) else node.args[0]
        node.args.insert(0, ast.Constant(ast.get_source_segment(source, shown)))
    return ast.fix_missing_locations(tree)


def attempt(node):
    try:
        execute([node], scope)
    except BaseException as error:
        print("script, line %d: %s: %s" % (node.lineno, type(error).__name__, error), file=out)
        return False
    return True


def main():
    try:
        tree = add_labels(ast.parse(source, "script"))
    except SyntaxError:
        return traceback.print_exc(0)
    ended = True
    for node in tree.body:
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            for name in node.names:
                node.names = [name]
                attempt(node)
        elif not attempt(node):
            ended = False
    if ended:
        say("end", "")


# Plugins prepare databases and parameters only for fixtures that a test declares. The first test
# to start ends the process, so the second runs only where one of them is missing or fails.
TESTS = """import __main__, pytest
@pytest.mark.usefixtures(*%r)
def test_quorum_probe(request): __main__.show.run(request)
def test_quorum_probe_alone(request): __main__.show.run(request)
"""


class InOrder:
    """A plugin that undoes any shuffling, so that each version gets a fixture's first value."""

    collected = []

    def pytest_itemcollected(self, item):
        self.collected.append(item)

    def pytest_collection_finish(self, session):
        session.items.sort(key=self.collected.index)


def run_as_test():
    """Runs the script beside most of the tests, where their conftest.py and fixtures apply."""
    import glob, importlib.util, statistics, pytest

    tests = sorted(glob.glob("**/test_*.py", recursive=True)) or [""]
    file = os.path.join(statistics.mode(map(os.path.dirname, tests)), "test_quorum_probe.py")
    with open(file, "w") as test:
        test.write(TESTS % (re.findall(r"""\bfixture\(\s*\\?["'](\w+)""", source) or ["request"]))
    show.run = lambda request: scope.update(fixture=request.getfixturevalue) or end(main())
    # Inside a worker, pytest-xdist would lose the script.
    alone = ["-n0"] if importlib.util.find_spec("xdist") else []
    # The repository's settings must leave out neither of the tests.
    selection = ["-o", "python_functions=test", "-k", "test_quorum_probe", "-m", "", "--maxfail=0"]
    pytest.main([file, "-sq", *selection, *alone], [InOrder()])


def end(_):
    out.flush()
    os._exit(0)


show.source = lambda text: show(text, lambda: evaluate(text, scope))
runtime, sys.modules["__main__"] = sys.modules["__main__"], types.ModuleType("__main__")
scope = vars(sys.modules["__main__"])
scope.update(show=show, __file__=os.path.abspath("script"))
end(run_as_test() if os.path.exists(".quorum-test") else main())
