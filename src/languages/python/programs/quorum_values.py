"""Evaluates calls and prints their values, for scripts and contracts."""

import ast
import collections.abc as abc
import itertools
import os
import re
import sys

AWAIT, loop = getattr(ast, "PyCF_ALLOW_TOP_LEVEL_AWAIT", 0), None


def add_roots(*roots):
    roots += (".",) if os.path.exists("src/__init__.py") else (".", "src")
    sys.path[:0] = map(os.path.abspath, roots)


def literal(value, shows_private=True, above=()):
    if id(value) in above or len(above) > 40:
        return "..."
    inner = lambda one: literal(one, shows_private, above + (id(value),))
    kind, join = type(value), ", ".join
    if kind is list:
        return "[%s]" % join(map(inner, value))
    if kind is tuple:
        return "(%s%s)" % (join(map(inner, value)), "," * (len(value) == 1))
    if kind is dict:
        return "{%s}" % join(inner(k) + ": " + inner(v) for k, v in value.items())
    if kind in (set, frozenset) and value:
        return ("{%s}" if kind is set else "frozenset({%s})") % join(sorted(map(inner, value)))
    if isinstance(value, abc.Iterator) and not hasattr(value, "read"):
        return "iter(%s)" % inner(list(itertools.islice(value, 1000)))
    if kind.__repr__ is not object.__repr__:
        return repr(value)
    names = {*getattr(value, "__dict__", ()), *getattr(value, "__slots__", ())}
    names = sorted(one for one in names if not one.startswith("__") and hasattr(value, one))
    names = [one for one in names if not one.startswith("_")] or names * shows_private
    return "%s(%s)" % (kind.__name__, join(k + "=" + inner(getattr(value, k)) for k in names))


def awaited(value):
    global loop
    while isinstance(value, abc.Awaitable):
        import asyncio, concurrent.futures

        loop = loop or asyncio.new_event_loop()
        if asyncio._get_running_loop() is None:
            value = loop.run_until_complete(value)
        else:
            value = concurrent.futures.ThreadPoolExecutor().submit(asyncio.run, value).result()
    return value


def without_addresses(text):
    return re.sub(r" at 0x[0-9a-fA-F]{6,}", "", text)


def thrown(error):
    try:
        return "throws %s: %s" % (type(error).__name__, error)
    except Exception:
        # An error's own `__str__` can fail.
        return "throws " + type(error).__name__


def execute(statements, scope):
    module = ast.Module(body=statements, type_ignores=[])
    awaited(eval(compile(module, "script", "exec", AWAIT), scope))


def evaluate(text, scope):
    """Runs statements, and returns the value of the last if it is an expression."""
    body = ast.parse(text.strip(), "call").body
    if not body or not isinstance(body[-1], ast.Expr):
        return execute(body, scope)
    execute(body[:-1], scope)
    return eval(compile(ast.Expression(body[-1].value), "call", "eval", AWAIT), scope)
