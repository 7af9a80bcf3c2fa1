// How tests in Python are found, run and read.
import { packageText } from "../../core/package-files.ts";
import type { Tree } from "../../core/tree.ts";
import { shellWord } from "../manifests.ts";
import { appendLines, type Testing } from "../testing.ts";
import { disableCases, untouchedCases } from "./cases.ts";
import { runners } from "./runners.ts";
import { importsIn } from "./syntax.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:py\.?test|unittest|tox|nox|nosetests|manage\.py test|hatch (?:run )?test)\b/u],
    setups: [
      {
        program: "python3",
        actions: /\/setup-(?:python|uv|pdm)$/u,
        input: "python-version",
        images: /^python$/u,
      },
    ],
    toolVariables: /^(?:(?:PIP|UV|POETRY|PDM|HATCH|CIBW)_|TOX|PYTEST_ADDOPTS|PYTHON(?:HOME|WARN))/u,
  },
  runners,
  withFailingTest,
  disableCases,
  untouchedCases,
  importsIn,
  optionalPackages: {
    namesIn: optionalModulesIn,
    printMissing(names) {
      const program = packageText("src/languages/python/templates/missing_modules.py");
      return ["python3", "-c", program, ...names].map(shellWord).join(" ");
    },
  },
  standalonePaths: /(?:[._](?:test|spec)|(?:^|\/)(?:unit)?test_[^/]*)\.py$/,
  // The format of pytest-mypy-plugins, which starts mypy for each case.
  isCaseData: (path, text) =>
    /(?:^|\/)test[-_][^/]*\.ya?ml$/u.test(path) &&
    /^- +case:/mu.test(text) &&
    /^ +main:/mu.test(text),
  namesStartWithFile: true,
  fileNames: [/^(?:tests?|test_.*|conftest)\.py$/i],
  ambiguousNames: /^(?!conftest\.py$)[^.]*\.py$/,
  importOfSource(name, text) {
    const module = /^(\w+)\.py$/u.exec(name)?.[1];
    const holdsTest = /\bdef test|TestCase\b|\b(?:py|unit|doc)test\b|\bassert(?:\b|_)|\.assert/u;
    if (!module || holdsTest.test(text)) return null;
    return new RegExp(String.raw`^(?:from|import) [^#\n]*\b${module}\b`, "mu");
  },
  noise: / PASSED\b|<testcase classname="[^"]*" name="[^"]*" time=/u,
};

const optionalImports = [
  /(?<=\b(?:importorskip|find_spec)\(\s{0,20}["'])\w+/gu,
  /(?<=\btry:.{0,40}\r?\n[ \t]{1,40}(?:import|from) )\w+/gu,
];

/** The modules that a test or a `try` allows to be missing. */
const optionalModulesOf = (text: string): readonly string[] =>
  /importorskip|find_spec|ImportError|ModuleNotFoundError/u.test(text)
    ? optionalImports.flatMap((form) => text.match(form) ?? [])
    : [];

function optionalModulesIn(tree: Tree): readonly string[] {
  return [...tree]
    .flatMap(([path, { content }]) =>
      path.endsWith(".py") && typeof content === "string" ? optionalModulesOf(content) : [],
    )
    .filter((name) => !isOwnModule(name, tree));
}

/** Only the test command may put the folder `src` on the path. */
const isOwnModule = (name: string, files: ReadonlyMap<string, unknown>): boolean =>
  files.has(`src/${name}/__init__.py`) || files.has(`src/${name}.py`);

function withFailingTest(text: string, n: number): string | null {
  if (!/^[ \t]*(?:async )?def test/mu.test(text)) return null;
  const body = 'raise AssertionError("control")';
  const plain = [`def test_quorum_control_${n}():`, `    ${body}`];
  // Python's own runner looks for methods only.
  const head = `class TestQuorumControl${n}(__import__("unittest").TestCase):`;
  const method = ["    def test_quorum_control(self):", `        ${body}`];
  return appendLines(text, "", ...plain, "", "", head, ...method);
}
