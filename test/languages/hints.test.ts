// Commands are taken from workflows and guides.
import { expect, it } from "vitest";
import { hintsIn } from "../../src/languages/manifests.ts";
import { treeOf } from "../core/patch/trees.ts";

const workflow = (run: string): string =>
  JSON.stringify({ jobs: { a: { steps: [{ uses: "x" }, { run }] }, b: { uses: "y" } } });

it("lists single commands once, those of test workflows first", () => {
  const tree = treeOf({
    "CONTRIBUTING.rst": "Run::\r\n\r\n    $ tox -e py\r\n\r\nor ``make``.",
    "AGENTS.md": "Use `nox`.\n```sh\n# all\npytest -k 'a; b' # some\n```\n",
    ".github/workflows/broken.yml": "jobs: [",
    ".github/workflows/copilot-setup-steps.yml": workflow("uv sync"),
    ".github/workflows/test.yml": workflow("make && go test ${{ matrix.x }} \\\n  ./... 2>&1"),
  });
  expect(hintsIn(tree).map(({ command, source }) => `${source}: ${command}`)).toEqual([
    ".github/workflows/test.yml: make",
    ".github/workflows/test.yml: go test ./... 2>&1",
    ".github/workflows/copilot-setup-steps.yml: uv sync",
    "AGENTS.md: nox",
    "AGENTS.md: pytest -k 'a; b'",
    "CONTRIBUTING.rst: tox -e py",
  ]);
});
