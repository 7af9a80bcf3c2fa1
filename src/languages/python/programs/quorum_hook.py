"""Starts the recorder around each test. Every Python process of the suite loads this file."""
import sys

RUNNERS = {
    ("_pytest.python", "Function"): ("setup", "runtest"),
    ("unittest.case", "TestCase"): ("run",),
    ("doctest", "DocTestRunner"): ("run",),
}


def open_recording(test, result):
    """A suite may have replaced what the recorder needs. Its test then runs unrecorded."""
    import contextlib

    with contextlib.suppress(Exception):
        from quorum_record import Recording

        return Recording(test, result)
    return contextlib.nullcontext()


def recorded(method):
    def run(test, *given, **named):
        __tracebackhide__ = True
        with open_recording(test, given[0] if given else named.get("result")):
            return method(test, *given, **named)

    return run


class RunnerFinder:
    """Finds no module, but notices at each import whether a runner has been loaded."""

    @staticmethod
    def find_spec(*_, **__):
        for module, name in list(RUNNERS):
            runner = getattr(sys.modules.get(module), name, None)
            for method in RUNNERS.pop((module, name), ()) if runner else ():
                setattr(runner, method, recorded(getattr(runner, method)))


sys.meta_path.insert(0, RunnerFinder)
