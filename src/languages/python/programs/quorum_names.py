"""Imports modules, and prints the names that users can reach through each."""

import importlib
import inspect
import json
import os
import sys

from quorum_values import add_roots

plan = json.load(open(".quorum-names.json", encoding="utf-8"))
add_roots(*plan["roots"])
sys.argv = ["script"]
out = os.fdopen(os.dup(1), "w")


def is_own(value, module):
    """Whether it was defined in the module, or for a package anywhere in its distribution."""
    home = str(getattr(value, "__module__", ""))
    if hasattr(module, "__path__"):
        return home.lstrip("_").split(".")[0] == module.__name__.split(".")[0]
    return home == module.__name__


def is_offered(name, value, module):
    """Without `__all__`, what a module imports or keeps for its own use is left out."""
    if name.startswith("_") or inspect.ismodule(value) or type(value).__module__ == "typing":
        return False
    return is_own(value, module) or (name.isupper() and hasattr(module, "__path__"))


def members_of(kind, module):
    package = module.__name__.split(".")[0]
    owners = [one for one in kind.__mro__ if one.__module__.lstrip("_").split(".")[0] == package]
    names = [name for one in owners for name in [*vars(one), *getattr(one, "__members__", ())]]
    return [name for name in dict.fromkeys(names) if not name.startswith("_")]


def names_of(module):
    stated = getattr(module, "__all__", None)
    yield {"keys": []}
    for name in list(vars(module) if stated is None else stated):
        try:
            value = getattr(module, name)
            if stated is None and not is_offered(name, value, module):
                continue
            is_class = inspect.isclass(value)
            defined = value.__name__ if is_class or inspect.isfunction(value) else name
            members = members_of(value, module) if is_class else []
        except Exception:
            # A name that fails when it is read is of no use to callers either.
            continue
        yield {"keys": [name], "definedAs": defined}
        yield from ({"keys": [name, member]} for member in members)


for name in plan["modules"]:
    try:
        module = importlib.import_module(name)
    except BaseException:
        continue
    listed = {"module": name, "names": list(names_of(module))}
    print("\n@@quorum-names " + json.dumps(listed), file=out, flush=True)
os._exit(0)
