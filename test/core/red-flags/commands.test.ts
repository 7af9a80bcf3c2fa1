// Which commands of a brief are the repository's own.
import { expect, it } from "vitest";
import { isRepositoryCommand } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { treeOf } from "../patch/trees.ts";

const tree = treeOf({ "manage.py": "", "bin/gen": "", "README.md": "Run `buf generate`.\n" });

it.each([
  ["make limits", true],
  ["cd api && go generate ./...", true],
  ["npm test -- -u", true],
  ["python3 manage.py makemigrations", true],
  ["./bin/gen --all", true],
  ["buf generate", true],
  ["sqlc generate", false],
  ["python3 other.py", false],
  ["make limits; cp a b", false],
  ["make limits > a.js", false],
  ["make limits && sed -i s/a/b/ a.js", false],
  ["make -f other.mk", false],
  ["perl -pi -es/a/b/ manage.py", false],
])("takes `%s` for the repository's: %s", (command, expected) => {
  expect(isRepositoryCommand(command, tree)).toBe(expected);
});
