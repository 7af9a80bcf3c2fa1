"""Records the outermost calls that one test makes into the repository, by tracing it."""
import collections
import contextlib
import dis
import inspect
import json
import os
import re
import sys
from os import write

from quorum_change import CALLS, CHANGED, describe_failure, locate
from quorum_express import Inexpressible, Transcript

changed = {path: set(names) for path, names in json.loads(CHANGED.read_text())["functions"].items()}
output, encode = os.open(CALLS, os.O_WRONLY | os.O_APPEND), json.JSONEncoder().encode

# Effort is counted in traced calls and not in time, so that every run records the same.
spent, files_that_reach = collections.Counter(), set()
RECORD_COST = 150

BINARY = dict(zip(
    "eq ne lt le gt ge add sub mul truediv floordiv mod pow and or xor lshift rshift".split(),
    "== != < <= > >= + - * / // % ** & | ^ << >>".split(),
))
SYNTAX = {
    **{f"__{name}__": "{0} %s {1}" % sign for name, sign in BINARY.items()},
    **{f"__r{name}__": "{1} %s {0}" % sign for name, sign in BINARY.items()},
    **{f"__{name}__": name + "({0})" for name in "len str repr iter next bool int abs".split()},
    "__getitem__": "{0}[{1}]",
    "__setitem__": "{0}[{1}] = {2}",
    "__delitem__": "del {0}[{1}]",
    "__contains__": "{1} in {0}",
    "__format__": "format({0}, {1})",
    "__neg__": "-{0}",
}
MUTATING = re.compile(r"_*(add|append|insert|pop|push|put|set|remove|update|read|write|next|feed)")


def allowance(path, is_changed):
    """What one test function may spend on all its cases. A large suite gets less for each."""
    if spent[path] > (3_000_000 if is_changed else 1_500_000):
        return 0
    if spent["all"] < 8_000_000 and (is_changed or path in files_that_reach):
        return 600_000 if is_changed else 150_000
    if is_changed or spent["all"] < 4_000_000:
        return 40_000
    return 3000 if spent[path] < 60_000 else 0


def is_resumed(frame):
    if sys.version_info < (3, 11):
        return frame.f_lasti >= 0
    operation, place = frame.f_code.co_code[frame.f_lasti : frame.f_lasti + 2]
    return dis.opname[operation] != "RESUME" or place & 3 != 0


def find_function(member, code):
    """The function with this code behind the decorators of a member, or None."""
    if inspect.isfunction(member) and member.__code__ is code:
        return member
    for link in ("__func__", "fget", "fset", "func", "__wrapped__"):
        if inspect.getattr_static(member, link, None) is not None:
            found = find_function(getattr(member, link), code)
            if found:
                return found


def find_callee(frame):
    """What a frame runs: the object that it was looked up on, the member, and its function."""
    code = frame.f_code
    member = frame.f_globals.get(code.co_name)
    if find_function(member, code):
        return None, member, find_function(member, code)
    first = [frame.f_locals.get(code.co_varnames[0])] if code.co_argcount else []
    classes = [one for one in frame.f_globals.values() if issubclass(type(one), type)]
    for index, owner in enumerate(first + classes):
        member = inspect.getattr_static(owner, code.co_name, None)
        if (index < len(first) or type(member) is staticmethod) and find_function(member, code):
            return owner, member, find_function(member, code)
    raise Inexpressible


class Recording:
    """The context of one test, or of its setup. It keeps none of the test's objects alive."""

    transcript, test_id = None, None

    def __init__(self, test, result):
        name = getattr(test, "_testMethodName", None) or getattr(test, "name", None)
        self.name = str(name or getattr(result, "name", "")).split("[")[0]
        module = sys.modules.get(type(test).__module__)
        self.path = locate(str(getattr(test, "fspath", getattr(module, "__file__", ""))))[0]
        self.is_changed = self.name in changed.get(self.path, ())
        self.key = (self.path, type(test).__name__, self.name)
        self.left = self.allowed = allowance(self.path, self.is_changed) - spent[self.key]
        self.result, self.outer = result, None
        self.calls, self.failures, self.parameters = [], set(), {}
        if Recording.test_id != (id(test), self.key):
            Recording.transcript, Recording.test_id = Transcript(), (id(test), self.key)

    def count_problems(self):
        lists = [getattr(self.result, name, None) for name in ("errors", "failures")]
        return sum(len(one) for one in lists if type(one) is list)

    def __enter__(self):
        self.problems = self.count_problems()
        # A tracer such as coverage.py stays in place. A profiler sees the same except for errors.
        self.set_tracer = sys.setprofile if sys.gettrace() else sys.settrace
        self.is_traced = self.left > 0 and not sys.getprofile()
        if self.is_traced:
            self.set_tracer(self.trace)

    def __exit__(self, error, *_):
        if not self.is_traced:
            return
        self.set_tracer(None)
        spent.update(dict.fromkeys(["all", self.path, self.key], self.allowed - self.left))
        has_passed = error is None and self.count_problems() == self.problems
        if not self.calls and not self.failures:
            return
        with contextlib.suppress(Exception):
            write(output, encode({
                "calls": [{**one, "hasPassed": has_passed} for one in self.calls],
                "failures": sorted(self.failures) if has_passed else [],
                "isChanged": self.is_changed,
                "parameters": self.parameters,
                "setup": self.transcript.setup(),
            }).encode() + b"\n")

    def trace(self, frame, event, value):
        try:
            if event == "call":
                return self.enter(frame)
            if frame is self.outer and event == "exception":
                self.failure = describe_failure(value[0], value[2])
            elif frame is self.outer and event == "return":
                self.outer = None
                self.leave(frame, value)
        except Exception:
            pass  # Nothing that goes wrong here may reach the test.

    def enter(self, frame):
        self.left -= 1
        if self.left < 0:
            self.outer = None
            return self.set_tracer(None)
        path, role = locate(frame.f_globals.get("__file__"))
        if role != "source":
            return None
        if self.outer is None:
            self.outer, self.step, self.failure, self.rank = frame, None, None, 0
            frame.f_trace_lines = self.set_tracer is not sys.settrace
        if path in changed:
            self.rank = max(self.rank, 1 + (frame.f_code.co_name in changed[path]))
        # The wrapper of a decorator has no name, so the function that it calls stands for it.
        is_wrapped = not self.step and frame.f_back is self.outer and self.outer.f_code.co_freevars
        if (frame is self.outer or is_wrapped) and not is_resumed(frame):
            self.left -= RECORD_COST
            try:
                self.step = self.express_call(frame)
            except Exception:
                self.step = None
        return self.trace if frame is self.outer else None

    def express_call(self, frame):
        name, values, needs = frame.f_code.co_name, frame.f_locals, set()
        is_constructor = name in ("__init__", "__new__")
        if name[0] in "_<" and not (is_constructor or name in SYNTAX or name == "__call__"):
            raise Inexpressible
        owner, member, function = find_callee(frame)
        if frame is not self.outer and member is function:
            raise Inexpressible

        def express(value):
            return self.transcript.express(value, needs, frame)

        parameters = list(inspect.signature(function, follow_wrapped=False).parameters.values())
        if owner is not None and (is_constructor or type(member) is not staticmethod):
            del parameters[: min(1, frame.f_code.co_argcount)]
        callee = express(member if owner is None else type(owner) if name == "__init__" else owner)
        given = express_arguments(parameters, values, express)
        if name in SYNTAX:
            text = SYNTAX[name].format(callee, *given)
        elif "property" in type(member).__name__.lower():
            text = " = ".join([f"{callee}.{name}", *given])
        else:
            callee += "" if owner is None or name[0] == "_" else "." + name
            text = f"{callee}({', '.join(given)})"
            self.parameters[re.sub(r"\d+\b", "", callee)] = [*map(describe_parameter, parameters)]
        return name, text, needs, id(owner)

    def leave(self, frame, result):
        has_returned = re.match("RETURN|YIELD", dis.opname[frame.f_code.co_code[frame.f_lasti]])
        failure = None if has_returned or result is not None else self.failure
        if failure:
            self.failures.add(failure)
        if self.rank == 2:
            files_that_reach.add(self.path)
        if not self.step:
            return
        name, text, needs, owner_id = self.step
        program, rank = self.transcript.program(text, needs, self.rank)
        rank += rank == 2 and self.is_changed
        self.calls.append({"text": program, "rank": rank, "group": f"{self.key}{name}{failure}"})
        if failure or frame.f_code.co_flags & (inspect.CO_GENERATOR | inspect.CO_COROUTINE):
            return
        if name == "__init__":
            result, owner_id = frame.f_locals[frame.f_code.co_varnames[0]], None
        is_mutating = result is None or id(result) == owner_id or MUTATING.match(name)
        self.transcript.remember(text, needs, self.rank, result, owner_id, is_mutating)


def express_arguments(parameters, values, express):
    has_rest = any(one.kind == one.VAR_POSITIONAL and values[one.name] for one in parameters)
    given = []
    for one in parameters:
        value, is_required = values[one.name], one.default is one.empty
        if one.kind == one.VAR_POSITIONAL:
            given += map(express, value)
        elif one.kind == one.VAR_KEYWORD:
            given += [f"{key}={express(item)}" for key, item in value.items()]
        elif one.kind != one.KEYWORD_ONLY and (is_required or has_rest):
            given.append(express(value))
        elif value is not one.default:
            given.append(f"{one.name}=" * (one.kind != one.POSITIONAL_ONLY) + express(value))
    return given


def describe_parameter(one):
    annotation = one.annotation.__name__ if type(one.annotation) is type else str(one.annotation)
    return {
        "name": one.name,
        "isOptional": one.default is not one.empty,
        "default": repr(one.default) if type(one.default) in (bool, int, float, str) else None,
        "annotation": annotation[:200],
    }
