"""What a change touches: its functions, its literals, and the places where calls fail."""
import ast
import functools
import itertools
import json
import re
from io import open
from pathlib import Path

ROOT = str(Path(__file__).absolute().parents[2])
GIVEN = json.loads(Path(ROOT, ".quorum-change.json").read_bytes())
CHANGED, CALLS = Path(ROOT, ".quorum-changed.json"), Path(ROOT, ".quorum-calls")
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
FOREIGN = re.compile(r"^[/.<]|(site|dist)-packages/")
TEST = re.compile(r"^testing/|(^|/)(_?tests?/|(tests?|test_\w*|\w*_tests?|conftest)\.py$)")


@functools.lru_cache(None)
def locate(file):
    """The path of a file in the repository, and whether it is "source", "test" or "foreign"."""
    path = (file or "/").replace("/./", "/")
    path = path[len(ROOT) + 1 :] if path.startswith(ROOT + "/") else path
    if FOREIGN.search(path):
        return path, "foreign"
    return path, "test" if TEST.search(path) and path not in GIVEN["sources"] else "source"


@functools.lru_cache(None)
def read_text(path):
    with open(f"{ROOT}/{path}", encoding="utf-8-sig", errors="replace") as file:
        return file.read()


def describe_failure(kind, trace):
    """
    Calls fail in the same way if the same line of the repository raises the same type, below the
    same line of a changed function. An old helper that only raises does so for many reasons.
    """
    path, number, changed = "", 0, 0
    while trace:
        file, role = locate(trace.tb_frame.f_code.co_filename)
        if role == "source" and file.endswith(".py"):
            path, number = file, trace.tb_lineno
            first, lines = trace.tb_frame.f_code.co_firstlineno, GIVEN["sources"].get(path, ())
            changed = number if any(first <= one <= (number or 0) for one in lines) else changed
        trace = trace.tb_next
    return f"{kind.__name__}@{changed} {path}:{number}"


def in_turns(items, group_of):
    """The first item of each group, then the second of each, and so on."""
    groups = {}
    for item in items:
        groups.setdefault(group_of(item), []).append(item)
    return [one for turn in itertools.zip_longest(*groups.values()) for one in turn if one]


def definitions_in(text):
    """Each function and other top-level or class-level statement, by its dump without prose."""
    def walk(body, owner):
        for node in body:
            if isinstance(node, ast.ClassDef):
                yield from walk(node.body, node.name + str([*map(ast.dump, node.bases)]))
            else:
                yield owner + ast.dump(node), node

    try:
        module = ast.parse(text.lstrip("\ufeff"))
    except (SyntaxError, ValueError):
        return {}
    for node in ast.walk(module):
        if isinstance(node, (ast.Module, ast.ClassDef, *FUNCTIONS)) and ast.get_docstring(node):
            del node.body[0]
    return dict(walk(module.body, ""))


def nodes_in(roots, kind=ast.AST):
    return [node for root in roots for node in ast.walk(root) if isinstance(node, kind)]


def literals_in(roots):
    values = (node.value for node in nodes_in(roots, ast.Constant))
    return list({repr(v): v for v in values if type(v) in (str, int, float)}.values())


def with_readers(changed, definitions):
    """Adds the definitions that read a changed constant, directly or through another."""
    while True:
        statements = [one for one in changed if not isinstance(one, FUNCTIONS)]
        names = {one.id for one in nodes_in(statements, ast.Name) if type(one.ctx) is ast.Store}
        names.update(one.asname or one.name for one in nodes_in(statements, ast.alias))
        readers = [
            one for one in definitions
            if names and one not in changed
            and any(getattr(n, "id", getattr(n, "attr", "")) in names for n in ast.walk(one))
        ]
        if not readers:
            return changed
        changed = changed + readers


def read_change():
    """Functions go by name, because markers of coverage move their lines."""
    change = {"functions": {}, "literals": [], "nearby": [], "newOptions": []}
    for path, texts in GIVEN["texts"].items():
        old, new = map(definitions_in, texts)
        removed = [node for dump, node in old.items() if dump not in new]
        added = [node for dump, node in new.items() if dump not in old]
        is_source = locate(path)[1] == "source"
        # A test that merely shares an import statement with a new one is not part of the change.
        own = [one for one in added if is_source or not isinstance(one, ast.ImportFrom)]
        changed = with_readers(own, new.values())
        change["functions"][path] = [one.name for one in nodes_in(changed, FUNCTIONS)]
        if not is_source:
            continue
        before, after = literals_in(removed), literals_in(added)
        change["literals"] += [one for one in before + after if (one in before) != (one in after)]
        for _ in range(2):
            used = {getattr(n, "id", getattr(n, "attr", "")) for n in nodes_in(changed)}
            changed += [one for one in new.values() if getattr(one, "name", None) in used]
        change["nearby"] += after + literals_in(changed)
        options = {one.arg for one in nodes_in(added, ast.arg)} | set(map(str, after))
        change["newOptions"] += sorted(one for one in options if texts[0] and one not in texts[0])
    return change
