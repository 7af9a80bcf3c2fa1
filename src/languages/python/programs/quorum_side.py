"""Runs calls on one side of a change: a line of JSON comes in, and its outcome goes out."""
import contextlib
import gc
import io
import json
import os
import resource
import signal
import sys
import time
import warnings
import zlib

from quorum_change import GIVEN, ROOT, describe_failure
from quorum_values import add_roots, awaited, evaluate, literal, without_addresses

MEMORY_MAX = 400 << 20
WRITING = os.O_WRONLY | os.O_RDWR
EFFECTS = {
    *"subprocess.Popen os.system os.exec os.fork os.posix_spawn os.kill os.killpg".split(),
    *"os.remove os.rename os.rmdir os.mkdir os.chmod os.chdir os.link os.symlink".split(),
    *"os.truncate socket.connect socket.bind socket.sendto socket.getaddrinfo".split(),
    *"socket.gethostbyname socket.gethostbyaddr".split(),
}
arcs, effects = set(), []


def refuse_effects(event, given):
    """A varied argument could name any file, program or host."""
    if event in EFFECTS or (event == "open" and given[2] & WRITING and given[0] != os.devnull):
        effects.append(event)
        raise PermissionError(event)


def trace_call(frame, *_):
    """Notes the steps from line to line in changed functions."""
    file = frame.f_globals.get("__file__")
    if file not in watched or frame.f_code.co_name not in watched[file]:
        return None
    last = 0

    def trace_line(frame, *_):
        nonlocal last
        arcs.add((file, last, frame.f_lineno or 0))
        last = frame.f_lineno or 0
        return trace_line

    return trace_line


def run(text, limit_s, is_traced):
    arcs.clear()
    effects.clear()
    sys.stdout = printed = io.TextIOWrapper(io.BytesIO(), "utf-8", write_through=True)
    # Both signals end the process. The first counts only its own processor time.
    signal.setitimer(signal.ITIMER_PROF, limit_s)
    signal.setitimer(signal.ITIMER_REAL, 1 + 4 * limit_s)
    start = time.thread_time()
    try:
        sys.settrace(trace_call if is_traced else None)
        value = literal(awaited(evaluate(text, dict(scope))), shows_private=False)
        value += str(printed.closed or printed.buffer.getvalue())
        value = without_addresses(value).replace(folder, ROOT)
        outcome = {"kind": "returns", "detail": zlib.crc32(ascii(value).encode())}
    except MemoryError:
        outcome = {"kind": "hangs"}
    except BaseException as error:
        outcome = {"kind": "throws", "detail": describe_failure(type(error), error.__traceback__)}
    sys.settrace(None)
    signal.setitimer(signal.ITIMER_PROF, 0)
    signal.setitimer(signal.ITIMER_REAL, 0)
    outcome.update(seconds=time.thread_time() - start, arcs=sorted(map(hash, arcs)))
    return {"kind": "has effects"} if effects else outcome


def serve():
    with open("/proc/self/statm") as sizes, contextlib.suppress(ValueError):
        limit = int(sizes.read().split()[0]) * resource.getpagesize() + MEMORY_MAX
        resource.setrlimit(resource.RLIMIT_AS, (limit, limit))
    sys.addaudithook(refuse_effects)
    for request in map(json.loads, requests):
        if not request:
            return
        print(json.dumps(run(*request)), file=replies, flush=True)


requests, replies, folder = os.fdopen(os.dup(0)), os.fdopen(os.dup(1), "w"), os.getcwd()
for descriptor in range(3):
    os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
setup, functions = json.loads(requests.readline())
watched = {f"{folder}/{path}": set(names) for path, names in functions.items()}
# An editable install has put folders of the head on the path.
sys.path[:] = [folder + p[len(ROOT) :] if (p + "/").startswith(ROOT + "/") else p for p in sys.path]
add_roots(*GIVEN["roots"])
sys.argv, scope = ["script"], {"__name__": "__main__"}
warnings.simplefilter("ignore")
for statement in setup:
    with contextlib.suppress(BaseException):
        exec(statement, scope)
sys.dont_write_bytecode = True
gc.freeze()

# Each child starts from the state after the imports, and its end is the outcome of its last call.
ended = "ready"
while True:
    print(json.dumps({"kind": ended}), file=replies, flush=True)
    child = os.fork()
    if child == 0:
        try:
            serve()
        finally:
            os._exit(0)
    is_late = os.WTERMSIG(os.waitpid(child, 0)[1]) in (signal.SIGPROF, signal.SIGALRM)
    ended = "hangs" if is_late else "crashes"
