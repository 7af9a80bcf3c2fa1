// Kinds of files that a text change must not make.
import { expect, it } from "vitest";
import { flagChange } from "../../../../src/core/redflag/judge.ts";
import type { Mode } from "../../../../src/core/tree.ts";
import { pathAt } from "../../patch/trees.ts";
import { examples, f, file } from "../examples.ts";
import { proposed } from "../reading.ts";

it.each<[string, string, Mode]>([
  ["is a symbolic link", "b.txt", "120000"],
  ["is a submodule", "b.txt", "160000"],
  ["is a new executable", "b.txt", "100755"],
  ["changes its mode", "a.txt", "100755"],
])("spoils an answer with a file that %s", (because, name, mode) => {
  const changes = [{ path: pathAt(name), entry: { mode, content: "b" } }];
  const answer = proposed(file("a.txt", "b", { files: { "a.txt": "a" } }));
  expect(flagChange({ ...answer, changes })).toMatchObject([
    { id: "file-kind", severity: "spoil", detail: expect.stringContaining(because) },
  ]);
});

examples("file-kind", {
  raised: [
    file("dist/a.js", "f();"),
    file("src/A.js", "f();", { files: { "src/a.js": f } }),
    file("src/a.js/b.js", "f();", { files: { "src/a.js": f } }),
    file("src/b.txt", "a\u0000b"),

    file("vendor/lib/a.js", "f();"),
    file("src/a.min.js", "f();"),
  ],
  quiet: [
    file("src/b.js", "f();", { files: { "src/a.js": f } }),
    file("src/builder/outline.js", "f();"),
    { files: { "run.sh": { mode: "100755", content: "a" } }, place: "run.sh", text: "echo 1" },
  ],
});
