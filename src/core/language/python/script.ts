// Scripts in Python: each top-level statement and each imported name may fail by itself.
import type { Path, Tree } from "../../tree.ts";
import { type Harness, mark } from "../harness.ts";
import { supervised } from "../supervisor.ts";

/** The harness for scripts about a Python file. */
export function pythonHarness(path: Path, tree: Tree): Harness {
  const { root, name } = moduleOf(path, tree);
  const setupExample = `import ${name}`;
  return {
    language: "Python",
    setupExample,
    instructions: [
      "The script is Python, in the repository's root. Import the code as its users do:",
      setupExample,
      "show() is predefined and prints one row: the value or the exception.",
      'show(lambda: f("a", 1))',
      `show.source('x = f("b"); x.add(1); x.size')`,
      "Names that do not exist yet fail only the rows that use them.",
    ].join("\n"),
    job: (on, script) =>
      supervised(
        on,
        { ".quorum-script": script, ".quorum-root": root, ".quorum-show.py": runtime },
        "env PYTHONHASHSEED=0 python3 -u .quorum-show.py",
      ),
    scriptOf: (setup, calls) =>
      [setup, ...calls.map((call) => `show.source(${JSON.stringify(call)})`)].join("\n"),
  };
}

/** The name by which a file is imported, and the folder that must be on `sys.path` for it. */
export function moduleOf(path: Path, tree: Tree): { root: string; name: string } {
  const parts = path.replace(/(?:\/__init__)?\.py$/u, "").split("/");
  const depth = rootDepth(parts, new Set(tree.keys()));
  return { root: parts.slice(0, depth).join("/"), name: parts.slice(depth).join(".") };
}

/** How many leading folders of a module's path are not part of its name. */
function rootDepth(parts: readonly string[], paths: ReadonlySet<string>): number {
  const top = parts.findIndex((_, i) =>
    paths.has(`${parts.slice(0, i + 1).join("/")}/__init__.py`),
  );
  const source = parts.slice(0, top).lastIndexOf("src");
  return source >= 0 ? source + 1 : Math.max(top, 0);
}

/** Defines `literal` and `awaited`; needs `abc`, `itertools` and `loop`. */
export const values = String.raw`
def literal(value, above=()):
    if id(value) in above or len(above) > 40: return "..."
    inner = lambda one: literal(one, above + (id(value),))
    kind, join = type(value), ", ".join
    if kind is list: return "[%s]" % join(map(inner, value))
    if kind is tuple: return "(%s%s)" % (join(map(inner, value)), "," * (len(value) == 1))
    if kind is dict: return "{%s}" % join(inner(k) + ": " + inner(v) for k, v in value.items())
    if kind in (set, frozenset) and value:
        return ("{%s}" if kind is set else "frozenset({%s})") % join(sorted(map(inner, value)))
    if isinstance(value, abc.Iterator) and not hasattr(value, "read"):
        return "iter(%s)" % inner(list(itertools.islice(value, 1000)))
    if kind.__repr__ is not object.__repr__: return repr(value)
    names = {*getattr(value, "__dict__", ()), *getattr(value, "__slots__", ())}
    names = sorted(one for one in names if not one.startswith("__") and hasattr(value, one))
    names = [one for one in names if not one.startswith("_")] or names
    return "%s(%s)" % (kind.__name__, join(k + "=" + inner(getattr(value, k)) for k in names))

def awaited(value):
    global loop
    while isinstance(value, abc.Awaitable):
        import asyncio, concurrent.futures
        loop = loop or asyncio.new_event_loop()
        if asyncio._get_running_loop() is None: value = loop.run_until_complete(value)
        else: value = concurrent.futures.ThreadPoolExecutor().submit(asyncio.run, value).result()
    return value
`;

const runtime = String.raw`
import ast, collections.abc as abc, itertools, json, os, re, sys, traceback, types, warnings

source = open(".quorum-script", encoding="utf-8").read()
roots = [open(".quorum-root", encoding="utf-8").read(), "."]
if not os.path.exists("src/__init__.py"): roots.append("src")
sys.path[:0] = [os.path.abspath(one) for one in roots]
sys.argv = ["script"]
warnings.formatwarning = lambda text, kind, *_, **__: "%s: %s\n" % (kind.__name__, text)
out, skip, numbers = os.fdopen(os.dup(1), "w"), os.environ["QUORUM_SKIP"], itertools.count(1)
AWAIT, loop = ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, None

def say(kind, text):
    print("${mark}" + kind, json.dumps(text), file=out, flush=True)

${values}
def show(*given):
    call = given[-1]
    if ",%d," % next(numbers) in skip: return
    label = given[0] if len(given) > 1 else getattr(call, "__name__", "value")
    say("input", str(label))
    try:
        with warnings.catch_warnings():
            text = literal(awaited(call() if callable(call) else call))
    except SystemExit as error: text = "exits with code %r" % (error.code or 0,)
    except BaseException as error: text = "throws %s: %s" % (type(error).__name__, error)
    say("result", re.sub(r" at 0x[0-9a-fA-F]{6,}", "", text))

def execute(statements):
    awaited(eval(compile(ast.Module(statements, []), "script", "exec", AWAIT), scope))

def evaluate(text):
    body = ast.parse(text.strip(), "call").body
    if not body or not isinstance(body[-1], ast.Expr): return execute(body)
    execute(body[:-1])
    return eval(compile(ast.Expression(body[-1].value), "call", "eval", AWAIT), scope)

def add_labels(tree):
    for node in ast.walk(tree):
        if not isinstance(node, ast.Call) or getattr(node.func, "id", "") != "show": continue
        if len(node.args) != 1 or isinstance(node.args[0], (ast.Starred, ast.Name)): continue
        shown = node.args[0].body if isinstance(node.args[0], ast.Lambda) else node.args[0]
        node.args.insert(0, ast.Constant(ast.get_source_segment(source, shown)))
    return ast.fix_missing_locations(tree)

def attempt(node):
    try: execute([node])
    except Exception as error:
        print("script, line %d: %s: %s" % (node.lineno, type(error).__name__, error), file=out)
        return False
    return True

def main():
    try: tree = add_labels(ast.parse(source, "script"))
    except SyntaxError: return traceback.print_exc(0)
    ended = True
    for node in tree.body:
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            for name in node.names:
                node.names = [name]
                attempt(node)
        elif not attempt(node): ended = False
    if ended: say("end", "")

show.source = lambda text: show(text, lambda: evaluate(text))
runtime, sys.modules["__main__"] = sys.modules["__main__"], types.ModuleType("__main__")
scope = vars(sys.modules["__main__"])
scope.update(show=show, __file__=os.path.abspath("script"))
main()
out.flush()
os._exit(0)
`;
