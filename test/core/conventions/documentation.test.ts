// When a changed signature is owed to the README.
import { expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { assessDocumentation } from "../../../src/core/conventions/model/documentation.ts";
import { pathAt, treeOf } from "../patch/trees.ts";

const syntax = await openSyntax();

const source = (parameters: string): string =>
  `class App:\n    def get(self, ${parameters}):\n        return 1\n\n` +
  "    def put(self, path):\n        return 2\n\n    def mount(self, path):\n        return 3\n";

const tutorial = 'Give it a path and tags: `app.get("/")`.';
const tour = '`App()`, `app.get("/")`, `app.put("/")` and `app.mount("/")` take a path.';
const reference = "## `App()`\n## `get(path, tags)`\n## `put(path)`\n## `mount(path)`\n";

it.each([
  [
    "an optional keyword",
    "only uses the function",
    "path, *, tags=None, old=False",
    tutorial,
    false,
  ],
  ["an optional keyword", "omits other options", "path, *, tags=None, old=False", tour, false],
  ["an optional keyword", "lists the parameters", "path, *, tags=None, old=False", reference, true],
  ["a required parameter", "only uses the function", "path, name, *, tags=None", tutorial, true],
])("for %s and a README that %s", (_change, _readme, parameters, readme, isOwed) => {
  const treeWith = (one: string) => treeOf({ "README.md": readme, "web/app.py": source(one) });
  const { missing } = assessDocumentation(
    {
      conventions: { docs: true },
      tree: treeWith("path, *, tags=None"),
      syntax,
      naming: { issue: 1, slug: "a", index: 0 },
      isVisible: true,
      mayWrite: () => true,
    },
    treeWith(parameters),
    [pathAt("web/app.py")],
  );
  expect(missing.map(([part]) => part)).toEqual(isOwed ? ["readme"] : []);
});

it.each([
  ["lib/app.rb", "save!", (list: string) => `def save!(${list})\n  1\nend\n`],
  ["web/app.py", "größe", (list: string) => `def größe(${list}):\n    return 1\n`],
])("finds in the README a function of %s that is named %s", (path, name, code) => {
  const treeWith = (list: string) => treeOf({ "README.md": `\`${name}(a)\``, [path]: code(list) });
  const { missing } = assessDocumentation(
    {
      conventions: { docs: true },
      tree: treeWith("a"),
      syntax,
      naming: { issue: 1, slug: "a", index: 0 },
      isVisible: true,
      mayWrite: () => true,
    },
    treeWith("a, b"),
    [pathAt(path)],
  );
  expect(missing.map(([part]) => part)).toEqual(["readme"]);
});
