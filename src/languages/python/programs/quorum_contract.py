"""Runs one contract as a test of Hypothesis. `PropertyRunner` describes the protocol."""

import ast
import collections.abc as abc
import copy
import importlib.util
import itertools
import json
import os
import sys
import traceback
import types

from quorum_values import add_roots, awaited, literal, thrown, without_addresses

run = json.loads(sys.stdin.buffer.read())


def open_channel(key=run.pop("key"), out=os.fdopen(3, "w"), dumps=json.dumps):
    return lambda *words: (out.write("\n" + key + dumps(words) + "\n"), out.flush())


say = open_channel()


def refuse(cause, because):
    say("not run", cause, because)
    os._exit(0)


def shown(value):
    try:
        return without_addresses(literal(value))
    except Exception:
        return "<%s>" % type(value).__name__


def load():
    add_roots(run["module"]["root"])
    name, path = run["module"]["name"], os.path.abspath(run["path"])
    try:
        module = importlib.import_module(name)
        # A module of that name was loaded before, such as one of the standard library.
        if os.path.realpath(getattr(module, "__file__", None) or "") != os.path.realpath(path):
            spec = importlib.util.spec_from_file_location(name, path)
            module = sys.modules[name] = importlib.util.module_from_spec(spec)
            spec.loader.exec_module(module)
    except BaseException as error:
        refuse("load", "Loading %s %s" % (run["path"], thrown(error)))
    top = name.split(".")[0]
    scope = {"true": True, "false": False, "null": None, top: sys.modules[top], **vars(module)}
    try:
        exec(compile(run["setup"], "contract", "exec"), scope)
    except BaseException as error:
        refuse("load", "The setup " + thrown(error))
    if run["isPlainCall"]:
        try:
            is_defined = callable(eval(run["name"], scope))
        except Exception:
            is_defined = False
        if not is_defined:
            refuse_missing()
    return scope


def refuse_missing():
    refuse("missing", "%s does not define %s." % (run["path"], run["name"]))


def compiled(word, text):
    line = word + ": " + text
    try:
        code = compile("(%s\n)" % text, "contract", "eval", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
    except (SyntaxError, ValueError) as error:
        refuse("contract", '"%s" does not compile as Python: %s' % (line, error.args[0]))

    def ask(given, **more):
        try:
            return awaited(eval(code, {**scope, **more, **dict(zip(names, given))}))
        except NameError as error:
            if traceback.extract_tb(error.__traceback__)[-1].filename != "contract":
                raise
            if "'%s'" % run["name"].split(".")[0] in str(error):
                refuse_missing()
            refuse("contract", '"%s" %s' % (line, thrown(error)))

    return line, ask


# Returns the line that is broken; "" for none; None where nothing was demanded.
def judge(given):
    after, result, error = copy.deepcopy(given), None, None
    try:
        result = call(after)
        # A generator can be read only once, so conditions get its values.
        if isinstance(result, abc.Iterator) and not hasattr(result, "read"):
            result = list(itertools.islice(result, 10000))
    except BaseException as caught:
        error = caught
    say("gave", shown(result) if error is None else thrown(error))
    more = dict(result=result, error=error, after=types.SimpleNamespace(**dict(zip(names, after))))
    line = None

    def first(conditions, wanted):
        nonlocal line
        for line, ask in conditions:
            if bool(ask(copy.deepcopy(given), **more)) == wanted:
                return line

    try:
        demand = first(throws, True)
        if demand:
            return demand if error is None else ""
        if error is None:
            return first(ensures, False) or ""
        return None if first(may_throw, True) else "the call must not throw"
    except BaseException as caught:
        return "%s, which %s" % (line, thrown(caught))


def passes(given):
    texts = [literal(one) for one in given]
    if run["isPlainCall"]:
        text = "%s(%s)" % (run["name"], ", ".join(texts))
    else:
        text = "%s with %s" % (run["call"], ", ".join(map(" = ".join, zip(names, texts))))
    say("input", text)
    for line, ask in requires:
        try:
            is_met = bool(ask(copy.deepcopy(given)))
        except BaseException as error:
            refuse("contract", 'For %s, "%s" %s' % (text, line, thrown(error)))
        if not is_met:
            say("skipped")
            hypothesis.reject()
    say("call")
    broken = judge(given)
    say("failed" if broken else "skipped" if broken is None else "checked", broken)
    if broken:
        raise Broken(given)


class Broken(Exception):
    pass


def narrow_integers(given):
    def fails(number):
        try:
            passes((*given[:index], number, *given[index + 1 :]))
        except Exception as error:
            return isinstance(error, Broken)

    for index, domain in enumerate(domains):
        if domain["kind"] == "integer":
            given[index] = narrow(min(max(0, domain["min"]), domain["max"]), given[index], fails)


sys.argv = ["contract"]
try:
    from quorum_search import hypothesis, narrow, search
except Exception as error:
    problem = os.environ.get("QUORUM_LIBRARY_PROBLEM") or "Importing it " + thrown(error)
    if os.environ.get("QUORUM_LIBRARY_OUTAGE"):
        refuse("registry", "Hypothesis is missing. " + problem)
    refuse("library", "Hypothesis is not available. Add it to the test dependencies. " + problem)

scope, names = load(), [one["name"] for one in run["inputs"]]
_, call = compiled("call", run["call"])
requires, throws, may_throw, ensures = (
    [compiled(word, text) for text in run[word.replace(" t", "T")]]
    for word in ("requires", "throws", "may throw", "ensures")
)
say("library", "Hypothesis " + hypothesis.__version__)
domains = [one["domain"] for one in run["inputs"]]
try:
    search(domains, passes, run["seed"], run["inputsMax"], True)
except Broken as broken:
    narrow_integers(list(broken.args[0]))
except BaseException as error:
    refuse("stopped", "Hypothesis " + thrown(error))
say("done")
os._exit(0)
