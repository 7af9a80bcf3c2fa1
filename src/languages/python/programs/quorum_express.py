"""Writes the values of a running test as source code, without running the repository's code."""
import ast
import builtins
import collections
import enum
import functools
import inspect
import io
import os
import re
import sys
import textwrap
import types

from quorum_change import FUNCTIONS, locate, nodes_in, read_text
from quorum_source import Source, join_statements

CHARACTERS_MAX, HISTORY_MAX = 3000, 12
PLAIN = (type(None), bool, int, float, complex, str, bytes, bytearray, range, slice)
VALUE_MODULES = ("datetime", "decimal", "fractions", "uuid", "pathlib", "ipaddress", "zoneinfo")
COMPILED = ("__module__", "__qualname__", "__doc__", "__firstlineno__", "__static_attributes__")
HIDDEN = re.compile(r"(^|\.)(_|(internals?|pytest|unittest|mock|hypothesis)\b)")


class Inexpressible(Exception):
    """A caller could not write this value, or not briefly."""


def role_of(module_name):
    return locate(getattr(sys.modules.get(module_name), "__file__", None))[1]


@functools.lru_cache(None)
def find_exporter(home, name):
    """The public module with the shortest name that offers what `home` defines, or None."""
    value, top = vars(sys.modules[home])[name], home.split(".")[0].lstrip("_")
    for one in sorted((one for one in list(sys.modules) if one.split(".")[0] == top), key=len):
        offered = vars(sys.modules[one])
        is_meant = one in (home, top) or "__path__" in offered or name in offered.get("__all__", ())
        if is_meant and offered.get(name) is value and not HIDDEN.search(f"{one}.{name}"):
            return one


@functools.lru_cache(8)
def read_test(path):
    """A test file, and its lambdas and the statements that bind each name."""
    source, bindings = Source(read_text(path)), collections.defaultdict(list)
    for node in ast.walk(source.tree):
        if isinstance(node, (ast.ClassDef, ast.Lambda, *FUNCTIONS)):
            bindings[getattr(node, "name", "<lambda>")].append(node)
        elif isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name):
            bindings[node.targets[0].id].append(node)
    return source, bindings


class Transcript:
    """The statements that built the objects of one test. `needs` is a set of their indexes."""

    def __init__(self):
        self.steps, self.objects, self.modules, self.open = [], {}, set(), set()
        self.names = collections.Counter()

    def setup(self):
        """The statement that each module needs. Every call needs the one without a name."""
        setup = {name: "import " + name for name in self.modules}
        settings = os.environ.get("DJANGO_SETTINGS_MODULE")
        if settings and "django.apps" in sys.modules:
            variable = f"os.environ['DJANGO_SETTINGS_MODULE'] = {settings!r}"
            setup[""] = f"import os, django; {variable}; django.setup()"
        return setup

    def program(self, text, needs, rank):
        texts, ranks = zip(*[self.steps[index] for index in sorted(needs)], (text, rank))
        if sum(map(len, texts)) > CHARACTERS_MAX:
            raise Inexpressible
        return join_statements(texts), max(ranks)

    def remember(self, text, needs, rank, result, owner_id, is_mutating):
        """Notes a call that built an object, or changed the one that it was made on."""
        kind, needs = type(result), needs | {len(self.steps)}
        histories = self.objects[owner_id][2] if owner_id in self.objects else []
        is_class = issubclass(kind, type)
        is_own = role_of((result if is_class else kind).__module__) != "foreign"
        if is_own and id(result) != owner_id:
            stem = "cls" if is_class else re.sub(r"[\W\d_]", "", kind.__name__).lower()
            self.names[stem] += 1
            name = f"{stem}{self.names[stem]}"
            # It may be a part of its owner, which then changes with it.
            self.objects[id(result)] = id(kind), name, [needs, *histories]
            text = f"{name} = {text}"
        self.steps.append((text, rank))
        for history in histories if is_mutating else ():
            if len(history) < HISTORY_MAX:
                history.update(needs)

    def express(self, value, needs, frame):
        known = self.objects.get(id(value))
        if known and known[0] == id(type(value)):
            needs.update(known[2][0])
            return known[1]
        if id(value) in self.open or len(self.open) > 12:
            raise Inexpressible
        self.open.add(id(value))
        try:
            text = (
                self.express_data(value, lambda one: self.express(one, needs, frame))
                or self.express_name(value)
                or self.copy_from_test(value, needs, frame)
            )
        finally:
            self.open.remove(id(value))
        if not text or len(text) > CHARACTERS_MAX:
            raise Inexpressible
        return text

    def express_data(self, value, inner):
        kind, join = type(value), ", ".join
        if kind in (str, bytes, list, tuple, set, dict) and len(value) > CHARACTERS_MAX:
            raise Inexpressible
        if kind in PLAIN:
            return f"float('{value}')" if kind is float and value - value != 0 else repr(value)
        if kind is list:
            return f"[{join(map(inner, value))}]"
        if kind is tuple:
            return f"({join(map(inner, value))}{',' * (len(value) == 1)})"
        if kind is dict:
            # A metaclass is also given what the compiler adds to the body of a class.
            keys = [key for key in value if "__qualname__" not in value or key not in COMPILED]
            return "{%s}" % join(f"{inner(key)}: {inner(value[key])}" for key in keys)
        if kind in (set, frozenset):
            return f"{kind.__name__}([{join(sorted(map(inner, value)))}])"
        if kind in (collections.OrderedDict, collections.Counter, collections.deque):
            return f"{inner(kind)}({inner((dict if issubclass(kind, dict) else list)(value))})"
        if kind in (io.StringIO, io.BytesIO):
            return f"{inner(kind)}({inner(value.getvalue())})"
        if kind in (type(iter([])), type(iter(())), type(iter(range(0))), type(iter(""))):
            return f"iter({inner(value.__reduce__()[1][0])})"
        if kind is re.Pattern:
            return f"{inner(re)}.{repr(value)[3:]}"
        if issubclass(kind, enum.Enum):
            return f"{inner(kind)}.{value._name_}"
        module = kind.__module__.split(".")[0]
        if module in VALUE_MODULES:
            text = repr(value) if repr(value).startswith(module) else f"{module}.{value!r}"
            self.modules.update(one for one in VALUE_MODULES if one + "." in text)
            return text
        fields = vars(kind).get("__dataclass_fields__", {}).values()
        names = kind._fields if issubclass(kind, tuple) else [f.name for f in fields if f.init]
        if names:
            return f"{inner(kind)}({join(f'{n}={inner(getattr(value, n))}' for n in names)})"

    def express_name(self, value):
        kind = type(value)
        if issubclass(kind, types.ModuleType):
            if HIDDEN.search(value.__name__) or role_of(value.__name__) == "test":
                raise Inexpressible
            self.modules.add(value.__name__)
            return value.__name__
        is_named = issubclass(kind, type) or kind.__module__ in ("builtins", "functools")
        home = getattr(value if is_named else kind, "__module__", None)
        if home not in sys.modules or role_of(home) == "test":
            return None
        for name in [name for name, one in vars(sys.modules[home]).items() if one is value]:
            module = find_exporter(home, name)
            if module == "builtins":
                return name
            if module:
                self.modules.add(module)
                return f"{module}.{name}"

    def copy_from_test(self, value, needs, frame):
        """Takes a lambda, a definition or an assignment from the text of the tests."""
        for path, name, scope, lines in find_bindings(value, frame):
            source, bindings = read_test(path)
            nodes = bindings[name]
            nodes = [one for one in nodes if (one.lineno in lines if lines else not one.col_offset)]
            if not nodes:
                continue
            node, own = max(nodes, key=lambda one: one.lineno), set()
            text = qualify(source, node, scope, lambda one: self.express(one, own, frame))
            if name != "<lambda>":
                own.add(len(self.steps))
                self.steps.append((text, 0))
                self.objects[id(value)] = id(type(value)), name, [own]
            needs.update(own)
            return text if name == "<lambda>" else name


def find_bindings(value, frame):
    """Where tests may define a value: a file, a name, its scope, and lines unless it is global."""
    scopes = []
    if type(value) is types.FunctionType and role_of(value.__module__) == "test":
        code, scope = value.__code__, inspect.getclosurevars(value).nonlocals
        scope = {**value.__globals__, **scope}
        yield locate(code.co_filename)[0], code.co_name, scope, [code.co_firstlineno]
    if issubclass(type(value), type) and role_of(value.__module__) == "test":
        scopes.append((vars(sys.modules[value.__module__]),) * 2 + (None,))
    while frame:
        if locate(frame.f_globals.get("__file__"))[1] == "test":
            lines = range(frame.f_code.co_firstlineno, frame.f_lineno)
            scopes += [(frame.f_globals, frame.f_locals, lines), (frame.f_globals,) * 2 + (None,)]
        frame = frame.f_back
    for module, scope, lines in scopes:
        for name in [name for name, one in scope.items() if one is value]:
            yield locate(module["__file__"])[0], name, {**module, **scope}, lines


def qualify(source, node, scope, express):
    """The text of a node, with an expression in place of each name that it does not bind."""
    names = nodes_in([node], ast.Name)
    bound = {one.id for one in names if type(one.ctx) is ast.Store}
    bound.update(one.arg for one in nodes_in([node], ast.arg))
    defined = {getattr(one, "name", None) for one in ast.walk(node)}
    bound.update(defined - scope.keys(), [getattr(node, "name", None)])
    free = [one for one in names if one.id not in bound]
    free = [one for one in free if one.id in scope or one.id not in vars(builtins)]
    text = source.text_of(node, [(one, express(scope[one.id])) for one in free])
    # Assertions and private members tie it to the inputs and the internals of one version.
    if re.search(r"\bassert\b|(\.|def )_[^_]", text):
        raise Inexpressible
    return textwrap.dedent(" " * node.col_offset + text).strip()
