"""
Runs the variants of rewritten tests, and logs what they see. `varied-tests.ts` in the folder
`languages` describes the protocol. This runs among the repository's packages, so it needs only
the standard library, and it keeps what it needs before tests can replace it.
"""
import collections
import contextlib
import enum
import functools
import inspect
import itertools
import json
import math
import os
import posix
import re
import signal
import subprocess
import sys
import threading
import traceback
from hashlib import sha1
from json import dumps
from os import fstat, listdir, pread, rename, write
from time import monotonic, process_time

FOLDER = os.path.dirname(__file__)
with open(FOLDER + "/plan.json", encoding="utf-8") as file:
    PLAN = json.load(file)
LOG = os.open(FOLDER + "/log", os.O_WRONLY | os.O_APPEND | os.O_CREAT)
RESULTS_MAX, RESULTS_OF_VARIANT_MAX, INPUTS_MAX, INPUT_CHARS_MAX = 300, 12, 300, 6000
OPAQUE = "(an object)"

# The last is the time that the tests without variants have taken.
current, tests, others_seconds = None, collections.Counter(), 0


class Stop(BaseException):
    """Leaves a loop once the varied turn is over."""


class Hang(BaseException):
    pass


def say(*line):
    write(LOG, dumps(line).encode() + b"\n")


def count(counts, key):
    counts[key] += 1
    return "%s#%d" % (key, counts[key] - 1)


# Values as text.


def print_known(value):
    """Responses, commands, mocks and tables show what a test would read from them."""
    kind = type(value)
    package = kind.__module__.split(".")[0]
    if package in ("unittest", "mock"):
        return "calls " + repr(list(value.call_args_list))
    if package in ("pandas", "polars", "numpy"):
        if hasattr(value, "to_csv"):
            return value.head(500).to_csv()
        return repr(value.tolist()) if hasattr(value, "tolist") else None
    if "Response" in kind.__name__ and isinstance(getattr(value, "status_code", None), int):
        with contextlib.suppress(Exception):
            return "HTTP %d %s" % (value.status_code, getattr(value, "text", None) or value.content)
        return "HTTP %d" % value.status_code
    if kind is subprocess.CompletedProcess:
        out, errors = [one.decode("utf8", "replace") if type(one) is bytes else one or ""
                       for one in (value.stdout, value.stderr)]
        if value.returncode and "Traceback (most recent call last)" in errors:
            return "throws " + errors.strip().splitlines()[-1]
        return "exits with code %s: %s" % (value.returncode, out + (errors and " (stderr) " + errors))
    if kind.__name__ == "Result" and hasattr(value, "exit_code"):
        if value.exception and not isinstance(value.exception, SystemExit):
            return "throws " + error_text(value.exception)
        return "exits with code %s: %s" % (value.exit_code, value.output)


def print_value(value, is_asserted, above=()):
    """Unless an assertion looks at it, only plain data is read, since reading may have effects."""
    if value is None or isinstance(value, (str, bytes, int, float, enum.Enum)):
        return repr(value)
    if id(value) in above or len(above) > 12:
        return "..."
    inner = lambda one: print_value(one, is_asserted, above + (id(value),))
    kind, join = type(value), ", ".join
    if kind in (list, tuple):
        return ("[%s]" if kind is list else "(%s)") % join(map(inner, value[:2000]))
    if kind in (dict, collections.defaultdict):
        return "{%s}" % join(inner(k) + ": " + inner(v) for k, v in value.items())
    if kind in (set, frozenset):
        return "{%s}" % join(sorted(map(inner, value)))
    known = print_known(value)
    if known is not None:
        return known
    if not is_asserted:
        raise TypeError(OPAQUE)
    if isinstance(value, BaseException):
        return error_text(value)
    if inspect.isgenerator(value):
        return "iter(%s)" % inner(list(itertools.islice(value, 1000)))
    if kind.__repr__ is not object.__repr__:
        return repr(value)
    fields = sorted(one for one in getattr(value, "__dict__", {}).items() if one[0][0] != "_")
    return "%s(%s)" % (kind.__name__, join(name + "=" + inner(one) for name, one in fields))


def text_of(value, is_asserted):
    try:
        return print_value(value, is_asserted)
    except Exception:
        return OPAQUE


def error_text(error):
    try:
        return "%s: %s" % (type(error).__name__, error)
    except Exception:
        # An error's own `__str__` can fail, especially with varied arguments.
        return type(error).__name__


NOISE = re.compile(r" at 0x[0-9a-fA-F]{6,}| id='\d+'|(?<=/tmp/)[\w.-]+(?:/pytest-\d+)?")
LONG_FLOAT = re.compile(r"\b\d{1,20}\.\d{13,}")


def steady(text):
    """Without what differs between two runs, or between two ways to round."""
    text = LONG_FLOAT.sub(lambda found: "%.12g" % float(found[0]), NOISE.sub("", text))
    if len(text) <= PLAN["charsMax"]:
        return text
    return text[: PLAN["charsMax"]] + "… " + sha1(ascii(text).encode()).hexdigest()


CHILD_MARKERS = {".quorum-ran-%d" % one: one for one in PLAN.get("childMarkers", ())}
has_children, start_child = False, subprocess.Popen.__init__


@functools.wraps(start_child)
def note_child(*given, **named):
    global has_children
    if not has_children:
        has_children = True
        take_marker_files()
    start_child(*given, **named)


subprocess.Popen.__init__ = note_child


def take_marker_files():
    """A renamed file still shows that its marker ran, and the next child can make it again."""
    taken = []
    for name in CHILD_MARKERS.keys() & listdir("/tmp") if has_children else ():
        with contextlib.suppress(OSError):
            rename("/tmp/" + name, "/tmp/" + name + "x")
            taken.append(CHILD_MARKERS[name])
    return taken


def take_markers():
    """Markers of coverage add their names to a module, and run again once those are gone."""
    names, taken = vars(posix), take_marker_files()
    while True:
        name, value = names.popitem()
        if not name.startswith("quorum"):
            names[name] = value
            return taken
        taken.append(int(name[len("quorum") :]))


class Printed:
    """
    Standard output is a file, of the runner or of the job, so it is read back and not replaced.
    Standard error is left out, because warnings and tracebacks name lines that every edit moves.
    """

    def __init__(self):
        self.file = None
        with contextlib.suppress(OSError):
            self.file = posix.open("/proc/self/fd/1", posix.O_RDONLY | posix.O_NONBLOCK)
        self.offset = self.size()

    def size(self):
        with contextlib.suppress(Exception):
            sys.__stdout__.flush()
        return fstat(self.file).st_size if self.file else 0

    def take(self):
        start, self.offset = self.offset, self.size()
        length = min(self.offset - start, 5000)
        return steady(pread(self.file, length, start).decode("utf8", "replace")) if length > 0 else ""

    def close(self):
        if self.file:
            posix.close(self.file)


# Results.


def describe_failure(error):
    """An error of the test's own code is no failure of a call, unless a name is gone."""
    if isinstance(error, Hang):
        return "did not end in time", ""
    if isinstance(error, SystemExit):
        return "exits with code %r" % (error.code or 0,), ""
    origin, is_own = "", True
    for frame, line in traceback.walk_tb(error.__traceback__):
        path = frame.f_code.co_filename
        if not re.search(r"^/(?!w/)|^<|(site|dist)-packages/", path):
            origin, is_own = "%s:%s" % (path, line), "_quorum" in frame.f_globals
    text = error_text(error)
    is_gone = re.match(r"TypeError.* argument|AttributeError: module|Import|ModuleNotFound", text)
    return ("fails the test with " if is_own and not is_gone else "throws ") + text, origin


class Repetition:
    """One run of one test."""

    def __init__(self, place, name, variant):
        self.place, self.name = place, name
        self.n, self.wanted_assertion, self.wanted, self.terms = (variant + [None] * 3)[:4]
        self.results, self.inputs, self.counts = [], [], collections.Counter()
        # The results that are being computed, outermost first.
        self.open = []
        self.assertion, self.depth, self.is_recording = "", 0, self.wanted is None and self.n >= 0
        self.has_hung = self.is_late = False

    def __enter__(self):
        global current, has_children
        say("begin", self.name, self.n)
        # All processes of a runner share the markers' files, so only a parent of some takes them.
        has_children = False
        current, self.started, self.printed = self, process_time(), Printed()
        self.handler = None
        if threading.current_thread() is threading.main_thread():
            self.handler = signal.signal(signal.SIGALRM, hang) or signal.SIG_DFL
            signal.setitimer(signal.ITIMER_REAL, PLAN["hangMs"] / 1000, 0.2)

    def __exit__(self, _, error, __):
        global current
        if self.has_hung:
            return False
        if self.handler is not None:
            signal.setitimer(signal.ITIMER_REAL, 0)
            signal.signal(signal.SIGALRM, self.handler)
        # An event loop that ends cancels its test, which then sees another error.
        current, self.has_hung = None, self.is_late
        error = Hang() if self.is_late and not isinstance(error, KeyboardInterrupt) else error
        try:
            if error is None or isinstance(error, Stop):
                self.results.append([self.place, "ends", take_markers(), "", self.printed.take()])
            else:
                self.fail(error, "!")
            results = self.results if self.is_recording else []
            ms = 1000 * (process_time() - self.started)
            say("end", self.name, self.n, results, self.inputs, ms)
        except Exception:
            say("crash", traceback.format_exc())
        self.printed.close()
        return not isinstance(error, KeyboardInterrupt)

    def has_room(self):
        most = RESULTS_MAX if self.wanted is None else RESULTS_OF_VARIANT_MAX
        return self.is_recording and len(self.results) < most

    def fail(self, error, mark=""):
        text, origin = describe_failure(error)
        place = self.open[-1] if self.open else self.place
        self.results.append([place, steady(text), take_markers(), mark + origin, self.printed.take()])

    def observe(self, place, value, is_asserted):
        if place in self.open:
            del self.open[self.open.index(place) :]
        printed = self.printed.take()
        if self.has_room():
            markers = take_markers()
            self.results.append([place, steady(text_of(value, is_asserted)), markers, "", printed])
            # What a value's own methods run to print it takes part in the result too.
            markers += take_markers()


def hang(_, frame):
    """A test that awaits is not on the stack, so the error passes it by and ends its event loop."""
    names = {one.f_code.co_name for one, _ in traceback.walk_stack(frame)}
    if current:
        current.is_late = True
    if names & {"repeated", "awaited", "runtest", "_callTestMethod"}:
        raise Hang
    is_in_test()


def is_in_test():
    """Ends a repetition that the runner has left behind."""
    if current and current.is_late:
        current.__exit__(Hang, Hang(), None)
    return current is not None


def at(place):
    if current:
        current.open.append(place)
    return place


def see(place, value, is_asserted=True):
    if current:
        current.observe(place, value, is_asserted)
    return value


def keep(place, value):
    return see(place, value, False)


def wants(place):
    run = current
    if not run:
        return False
    if run.depth == 0:
        name = count(run.counts, str(place))
        if run.wanted_assertion and name != run.wanted_assertion:
            if run.is_recording and run.wanted_assertion.startswith("%d#" % place):
                raise Stop
            return False
        run.assertion = name
    run.depth += 1
    return True


def leave(*_):
    if current and current.depth:
        current.depth -= 1
        current.assertion *= current.depth > 0


class Raises:
    """Takes the place of a block that expects an error, and accepts any or none."""

    value = exception = type = None

    def __enter__(self):
        self.run = current
        self.state = current and (len(current.open), current.depth, current.assertion)
        return self

    def __exit__(self, kind, error, _):
        self.type, self.value, self.exception = kind, error, error
        # A test that is late may be cancelled, even after its repetition has ended.
        if isinstance(error, (Stop, Hang, KeyboardInterrupt)) or (self.run and self.run.is_late):
            return False
        if error is not None and self.run:
            if self.run.has_room():
                self.run.fail(error)
            length, self.run.depth, self.run.assertion = self.state
            del self.run.open[length:]
        return True

    def match(self, _):
        return True


def attempt(_place, _function, *given, **named):
    with Raises() as raised:
        see(at(_place), _function(*given, **named))
    return raised


# Inputs.


def term_of(value, kept, depth=0):
    inner = lambda one: term_of(one, kept, depth + 1)
    kind = type(value)
    if value is None or kind in (str, bool) or (kind is int and abs(value) < 2**53):
        return value
    if kind is float and math.isfinite(value):
        return {"float": value}
    if kind is bytes:
        return {"bytes": value.decode("latin1")}
    if kind in (list, tuple, dict) and depth < 8 and len(value) < 500 and len(kept) < 100:
        if kind is not dict:
            return list(map(inner, value)) if kind is list else {"tuple": list(map(inner, value))}
        if all(type(key) is str for key in value):
            return {"fields": [[key, inner(one)] for key, one in value.items()]}
    kept.append(value)
    if not issubclass(kind, enum.Enum) or value.name not in kind.__members__:
        return {"kept": len(kept) - 1}
    member = {"owner": kind.__name__, "name": value.name, "names": list(kind.__members__)[:50]}
    return {"kept": len(kept) - 1, "member": member}


def value_of(term, kept):
    inner = lambda one: value_of(one, kept)
    if type(term) is list:
        return list(map(inner, term))
    if type(term) is not dict:
        return term
    if "float" in term:
        return float(term["float"])
    if "bytes" in term:
        return term["bytes"].encode("latin1", "replace")
    if "tuple" in term:
        return tuple(map(inner, term["tuple"]))
    if "fields" in term:
        return {key: inner(one) for key, one in term["fields"]}
    value = kept[term["kept"]]
    return type(value)[term["member"]["name"]] if "member" in term else value


def terms_of(given, named, kept):
    terms = [term_of(one, kept) for one in given]
    return terms + [{"fields": [[k, term_of(v, kept)] for k, v in named.items()], "isNamed": True}]


def switches_of(function, given, named):
    try:
        if not re.match(r"/w/(?!.*site-packages)", sys.modules[function.__module__].__file__):
            return []
        left = list(inspect.signature(function).parameters.values())
        left = [one for i, one in enumerate(left) if i >= len(given) or one.kind == one.KEYWORD_ONLY]
    except Exception:
        return []
    return [[one.name, not one.default] for one in left
            if type(one.default) is bool and one.name not in named and one.name[0] != "_"]


def vary(place, given, named, function=None):
    run = current
    if not run:
        return given, named
    key = "%s/%d" % (run.assertion, place)
    address, kept = count(run.counts, key), []
    if PLAN["variants"] is None and len(run.inputs) < INPUTS_MAX:
        entry = [place, run.assertion, address, terms_of(given, named, kept)]
        entry.append(switches_of(function, given, named))
        if len(dumps(entry)) < INPUT_CHARS_MAX:
            run.inputs.append(entry)
    if not run.wanted or not run.wanted.startswith(key + "#"):
        return given, named
    # A mock may be asked again, but a loop over cases has nothing more to show.
    if run.is_recording and len(run.open) <= 1 and run.results:
        raise Stop
    if address != run.wanted:
        return given, named
    run.is_recording = True
    *before, named_before = terms_of(given, named, kept)
    *terms, named_terms = run.terms
    # A test may look at an argument afterwards, so those that stay are not copied.
    is_same = lambda a, b: dumps(a, sort_keys=True) == dumps(b, sort_keys=True)
    old = dict(named_before["fields"])
    return [
        given[i] if i < len(given) and is_same(one, before[i]) else value_of(one, kept)
        for i, one in enumerate(terms)
    ], {
        name: named[name] if name in old and is_same(one, old[name]) else value_of(one, kept)
        for name, one in named_terms["fields"]
    }


def call(place, function):
    def varied(*given, **named):
        given, named = vary(place, given, named, function)
        return function(*given, **named)

    return varied if current else function


def value(place, given):
    return vary(place, [given], {})[0][0]


# Repetitions.


def repetitions(place):
    global others_seconds
    # Cases are told apart by their names, because a runner may share them out among processes.
    case = os.environ.get("PYTEST_CURRENT_TEST", "").partition("[")[2].rpartition("]")[0]
    name = count(tests, "%d[%s]" % (place, sha1(ascii(case).encode()).hexdigest()[:10]))
    own, started = (PLAN["variants"] or {}).get(name), monotonic()
    until = started + (PLAN["shareMs"] / 1000 if own else PLAN["othersMs"] / 1000 - others_seconds)
    # A tracer such as that of coverage.py would take most of the time.
    sys.settrace(None)
    hangs = 0
    for variant in own or [[-1 if PLAN["variants"] else 0]]:
        if monotonic() > until or hangs == 3:
            break
        repetition = Repetition(place, name, variant)
        yield repetition
        hangs += repetition.has_hung
    if own:
        posix.close(posix.open(FOLDER + "/done/" + name, posix.O_CREAT))
    else:
        others_seconds += monotonic() - started


def test(place):
    def decorate(function):
        def repeated(*given, **named):
            if is_in_test():
                return function(*given, **named)
            for repetition in repetitions(place):
                with repetition:
                    function(*given, **named)

        async def awaited(*given, **named):
            if is_in_test():
                return await function(*given, **named)
            for repetition in repetitions(place):
                with repetition:
                    await function(*given, **named)

        # Code that ran while the test file loaded takes part in no result.
        take_markers()
        is_async = inspect.iscoroutinefunction(function)
        wrapper = functools.wraps(function)(awaited if is_async else repeated)
        if place not in PLAN.get("only", [place]):
            # So neither pytest nor unittest sets up its fixtures.
            wrapper.__test__, wrapper.__unittest_skip__ = False, True
        return wrapper

    return decorate
