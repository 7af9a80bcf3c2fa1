// Contracts in Python, as tests of Hypothesis.
import { shellWord } from "../../project/read.ts";
import type { PropertyRunner } from "../properties.ts";
import { moduleOf, values } from "./script.ts";
import { registries } from "./tooling/install.ts";
import { findPip } from "./tooling/installer.ts";

/** Outside the repository's environment, so that its tests and its versions stay as they are. */
const folder = 'os.path.expanduser("~/.quorum-hypothesis")';

/** An older Python gets the last version that supports it. */
const installer = `import glob, os, sys, sysconfig
${findPip}
os.environ.pop("PIP_NO_INDEX", None)
os.execv(pip[0], [*pip, "install", "--only-binary=:all:", "--no-cache-dir", "--retries=1",
                  "--disable-pip-version-check", "--target", ${folder}, "hypothesis<=6.150.0"])
`;

const generators = String.raw`
def generator(domain):
    kind, low, high = domain["kind"], domain.get("min"), domain.get("max")
    edges = st.sampled_from(domain.get("edges", [None]))
    if kind == "integer": return st.one_of(st.integers(low, high), edges)
    if kind == "number":
        floats = st.floats(float(low), float(high)) | edges.map(float)
        whole = math.ceil(low), math.floor(high)
        if whole[0] > whole[1] or max(map(abs, whole)) > 2 ** 53: return floats
        return st.integers(*whole).map(float) | floats
    if kind == "boolean": return st.booleans()
    if kind == "choice": return st.sampled_from(domain["of"])
    if kind == "list": return st.lists(generator(domain["of"]), min_size=low, max_size=high)
    if kind == "optional": return st.none() | generator(domain["of"])
    if kind == "record":
        fields = [(one["name"], one["domain"]) for one in domain["fields"]]
        return st.fixed_dictionaries(
            {name: generator(of) for name, of in fields if of["kind"] != "optional"},
            optional={name: generator(of["of"]) for name, of in fields if of["kind"] == "optional"})
    # Each part of the alphabet is as likely as another, so the "/" of "a-z/" is frequent.
    codes = st.one_of([st.integers(one["min"], one["max"]) for one in domain["alphabet"]])
    characters = codes.filter(lambda code: not 0xD800 <= code <= 0xDFFF).map(chr)
    return st.lists(characters, min_size=low, max_size=high).map("".join)
`;

const loading = String.raw`
def load():
    roots = [run["module"]["root"], "."] + ([] if os.path.exists("src/__init__.py") else ["src"])
    sys.path[:0] = [os.path.abspath(one) for one in roots]
    name, path = run["module"]["name"], os.path.abspath(run["path"])
    try:
        module = importlib.import_module(name)
        # A module of that name was loaded before, such as one of the standard library.
        if os.path.realpath(getattr(module, "__file__", None) or "") != os.path.realpath(path):
            spec = importlib.util.spec_from_file_location(name, path)
            module = sys.modules[name] = importlib.util.module_from_spec(spec)
            spec.loader.exec_module(module)
    except BaseException as error: refuse("load", "Loading %s %s" % (run["path"], thrown(error)))
    top = name.split(".")[0]
    scope = {"true": True, "false": False, "null": None, top: sys.modules[top], **vars(module)}
    try: exec(compile(run["setup"], "contract", "exec"), scope)
    except BaseException as error: refuse("load", "The setup " + thrown(error))
    if run["isPlainCall"]:
        try: is_defined = callable(eval(run["name"], scope))
        except Exception: is_defined = False
        if not is_defined: refuse_missing()
    return scope

def refuse_missing(): refuse("missing", "%s does not define %s." % (run["path"], run["name"]))

def compiled(word, text):
    line = word + ": " + text
    try: code = compile("(%s\n)" % text, "contract", "eval", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
    except (SyntaxError, ValueError) as error:
        refuse("contract", '"%s" does not compile as Python: %s' % (line, error.args[0]))
    def ask(given, **more):
        try: return awaited(eval(code, {**scope, **more, **dict(zip(names, given))}))
        except NameError as error:
            if traceback.extract_tb(error.__traceback__)[-1].filename != "contract": raise
            if "'%s'" % run["name"].split(".")[0] in str(error): refuse_missing()
            refuse("contract", '"%s" %s' % (line, thrown(error)))
    return line, ask
`;

const checking = String.raw`
# Returns the line that is broken; "" for none; None where nothing was demanded.
def judge(given):
    after, result, error = copy.deepcopy(given), None, None
    try:
        result = call(after)
        # A generator can be read only once, so conditions get its values.
        if isinstance(result, abc.Iterator) and not hasattr(result, "read"):
            result = list(itertools.islice(result, 10000))
    except BaseException as caught: error = caught
    say("gave", shown(result) if error is None else thrown(error))
    more = dict(result=result, error=error, after=types.SimpleNamespace(**dict(zip(names, after))))
    line = None
    def first(conditions, wanted):
        nonlocal line
        for line, ask in conditions:
            if bool(ask(copy.deepcopy(given), **more)) == wanted: return line
    try:
        demand = first(throws, True)
        if demand: return demand if error is None else ""
        if error is None: return first(ensures, False) or ""
        return None if first(may_throw, True) else "the call must not throw"
    except BaseException as caught: return "%s, which %s" % (line, thrown(caught))

def passes(given):
    texts = [literal(one) for one in given]
    if run["isPlainCall"]: text = "%s(%s)" % (run["name"], ", ".join(texts))
    else: text = "%s with %s" % (run["call"], ", ".join(map(" = ".join, zip(names, texts))))
    say("input", text)
    for line, ask in requires:
        try: is_met = bool(ask(copy.deepcopy(given)))
        except BaseException as error:
            refuse("contract", 'For %s, "%s" %s' % (text, line, thrown(error)))
        if not is_met:
            say("skipped")
            hypothesis.reject()
    say("call")
    broken = judge(given)
    say("failed" if broken else "skipped" if broken is None else "checked", broken)
    if broken: raise Broken(given)

class Broken(Exception): pass

# Hypothesis shrinks an edge only to other edges.
def narrow(given):
    for index, one in enumerate(run["inputs"]):
        if one["domain"]["kind"] != "integer": continue
        good = min(max(0, one["domain"]["min"]), one["domain"]["max"])
        while abs(given[index] - good) > 1:
            middle = (given[index] + good) // 2
            try: passes(given[:index] + (middle,) + given[index + 1:])
            except Broken as broken: given = broken.args[0]
            except Exception: pass
            if given[index] != middle: good = middle
`;

const runtime = String.raw`
import ast, collections.abc as abc, copy, importlib.util, itertools, json, math, os, re, sys
import traceback, types

run, loop = json.loads(sys.stdin.buffer.read()), None
def open_channel(key=run.pop("key"), out=os.fdopen(3, "w"), dumps=json.dumps):
    return lambda *words: (out.write("\n" + key + dumps(words) + "\n"), out.flush())
say = open_channel()

def refuse(cause, because):
    say("not run", cause, because)
    os._exit(0)

${values}
def shown(value):
    try: return re.sub(r" at 0x[0-9a-fA-F]{6,}", "", literal(value))
    except Exception: return "<%s>" % type(value).__name__

def thrown(error): return "throws %s: %s" % (type(error).__name__, error)
${generators}${loading}${checking}
sys.argv = ["contract"]
if importlib.util.find_spec("hypothesis") is None: sys.path.append(${folder})
try:
    import hypothesis, hypothesis.strategies as st
except Exception as error:
    problem = os.environ.get("QUORUM_LIBRARY_PROBLEM") or "Importing it " + thrown(error)
    if os.environ.get("QUORUM_LIBRARY_OUTAGE"):
        refuse("registry", "Hypothesis is missing. " + problem)
    refuse("library", "Hypothesis is not available. Add it to the test dependencies. " + problem)

scope, names = load(), [one["name"] for one in run["inputs"]]
_, call = compiled("call", run["call"])
requires, throws, may_throw, ensures = (
    [compiled(word, text) for text in run[word.replace(" t", "T")]]
    for word in ("requires", "throws", "may throw", "ensures"))
say("library", "Hypothesis " + hypothesis.__version__)
settings = hypothesis.settings(
    max_examples=run["inputsMax"], database=None, deadline=None, derandomize=False,
    report_multiple_bugs=False, suppress_health_check=list(hypothesis.HealthCheck),
    phases=[hypothesis.Phase.generate] + [hypothesis.Phase.shrink] * run["shrinks"])
inputs = st.tuples(*[generator(one["domain"]) for one in run["inputs"]])
try: hypothesis.seed(run["seed"])(settings(hypothesis.given(inputs)(passes)))()
except hypothesis.errors.Unsatisfiable: pass
except Broken as broken: narrow(broken.args[0]) if run["shrinks"] else None
except BaseException as error: refuse("stopped", "Hypothesis " + thrown(error))
say("done")
os._exit(0)
`;

export const properties: PropertyRunner = {
  library: "hypothesis",
  install: {
    manager: "pip",
    source: "its registry",
    command: `python3 -I -c ${shellWord(installer)}`,
    shown: "pip install hypothesis",
    inputs: [],
    registries,
    programs: [],
    env: {},
  },
  files: { ".quorum-property.py": runtime },
  program: "env PYTHONHASHSEED=0 python3 .quorum-property.py",
  module: moduleOf,
};
