// How tests in Python are found, run and read.
import { appendLines, type Testing } from "../testing.ts";
import { readPytest, readUnittest, whyPytest, whyUnittest } from "./runners.ts";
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
  runners: [
    {
      id: "pytest",
      name: "pytest",
      command: "pytest -v",
      read: readPytest,
      why: whyPytest,
      replaces: ["junit"],
      isExample: true,
    },
    {
      id: "unittest",
      name: "unittest",
      command: "python3 -m unittest -v",
      read: readUnittest,
      why: whyUnittest,
    },
  ],
  withFailingTest,
  importsIn,
  standalonePaths: /(?:[._](?:test|spec)|(?:^|\/)(?:unit)?test_[^/]*)\.py$/,
  namesStartWithFile: true,
  fileNames: [/^(?:tests?|test_.*|conftest)\.py$/i],
  ambiguousNames: /^(?!conftest\.py$)[^.]*\.py$/,
  noise: / PASSED\b|<testcase classname="[^"]*" name="[^"]*" time=/u,
};

function withFailingTest(text: string, n: number): string | null {
  if (!/^[ \t]*(?:async )?def test/mu.test(text)) return null;
  const body = 'raise AssertionError("control")';
  const plain = [`def test_quorum_control_${n}():`, `    ${body}`];
  // Python's own runner looks for methods only.
  const head = `class TestQuorumControl${n}(__import__("unittest").TestCase):`;
  const method = ["    def test_quorum_control(self):", `        ${body}`];
  return appendLines(text, "", ...plain, "", "", head, ...method);
}
