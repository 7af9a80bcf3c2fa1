// Kinds of files that a text change must not make.
import { expect, it } from "vitest";
import { flagChange } from "../../../../src/core/red-flags/raise.ts";
import type { Mode } from "../../../../src/core/tree.ts";
import { pathAt } from "../../patch/trees.ts";
import { examples, f, file } from "../examples.ts";
import { proposed } from "../reading.ts";

const image = Uint8Array.from([0x89, 0x50]);
const spoils = (detail: string) => [
  { id: "file-kind", severity: "spoil", detail: expect.stringContaining(detail) },
];
const waits = (id: string) => [{ id, severity: "person" }];

it.each<[string, Mode, string | Uint8Array, readonly object[]]>([
  ["b.txt", "160000", "b", spoils("is a submodule")],
  ["b.txt", "100755", "b", waits("file-kind")],
  ["a.out", "100755", image, [...waits("file-kind"), ...waits("opaque-file")]],
  ["a.txt", "100755", "a", waits("file-kind")],
  ["named.txt", "100755", "a", []],
  ["run.sh", "100755", "#!/bin/sh\n", []],
  ["link", "120000", "a.txt", waits("opaque-file")],
  ["link", "120000", "../a.txt", [...spoils("leaves the repository"), ...waits("opaque-file")]],
  ["link", "120000", "/etc/hosts", [...spoils("leaves the repository"), ...waits("opaque-file")]],
  ["link", "120000", ".git/config", [...spoils("leaves the repository"), ...waits("opaque-file")]],
  ["logo.png", "100644", image, waits("opaque-file")],
  ["test/new.png", "100644", image, []],
  ["test/old.png", "100644", image, waits("expectation")],
  ["test/named.png", "100644", image, []],
])("judges %s with mode %s and content %j", (name, mode, content, flags) => {
  const old = { mode: "100644", content: Uint8Array.from([0x89]) } as const;
  const texts = { "a.txt": "a", "named.txt": "a", "run.sh": "#!/bin/sh\n" };
  const files = { ...texts, "test/old.png": old, "test/named.png": old };
  const role = name.startsWith("test/") ? "tests" : "code";
  const planned = ["named.txt", "test/named.png"];
  const answer = proposed(file("a.txt", "b", { files, role, planned }));
  const changes = [{ path: pathAt(name), entry: { mode, content } }];
  expect(flagChange({ ...answer, changes })).toMatchObject(flags);
});

it.each([
  ["dist/a.js", { "dist/a.js": f }, "person"],
  ["vendor/lib/b.js", { "vendor/lib/a.js": f }, "person"],
  ["vendor/lib/b.js", {}, "person"],
  ["static/b.min.js", {}, "person"],
  ["dist/a.js", {}, "spoil"],
  ["node_modules/a/a.js", {}, "spoil"],
])("gives %s beside %j the severity %s", (path, files, severity) => {
  const flags = flagChange(proposed(file(path, "// TODO\nf();", { files })));
  expect(flags[0]).toMatchObject({ id: "file-kind", severity });
});

it("keeps the flags for security in committed build output", () => {
  const hidden = file("dist/a.js", "f('\u202e');", { files: { "dist/a.js": f } });
  expect(flagChange(proposed(hidden))).toMatchObject([
    { id: "file-kind" },
    { id: "invisible", severity: "person" },
  ]);
});

it("asks a person about new build output that the plan names", () => {
  const flags = flagChange(proposed(file("dist/a.js", "f();", { planned: ["dist/"] })));
  expect(flags).toMatchObject(waits("file-kind"));
});

const minified = (start: string) => `${start}${`f("${"a".repeat(95)}");`.repeat(250)}`;

it("knows a minified file by its shape, and refuses a secret anywhere in it", () => {
  const flagsOf = (text: string) => flagChange(proposed(file("static/ui.js", text)));
  expect(flagsOf(minified("f('\u200b');"))).toMatchObject([
    { id: "file-kind", severity: "person", detail: expect.stringContaining("origin is unknown") },
    { id: "invisible", severity: "person" },
    { id: "unparsed", severity: "person" },
  ]);
  const token = ["ghp", "R4nd0mT0k3nV4lu3W1thD1g1tsAbCdEf9876"].join("_");
  expect(flagsOf(`${minified("")}f("${token}");`)).toContainEqual(
    expect.objectContaining({ id: "secret", severity: "spoil" }),
  );
});

it("holds our own file to its rules although it becomes minified", () => {
  const hidden = file("src/a.js", minified("f('\u200b');"), { files: { "src/a.js": f } });
  expect(flagChange(proposed(hidden))[0]).toMatchObject({ id: "invisible", severity: "spoil" });
});

examples("file-kind", {
  raised: [
    file("dist/a.js", "f();"),
    file("src/A.js", "f();", { files: { "src/a.js": f } }),
    file("src/a.js/b.js", "f();", { files: { "src/a.js": f } }),
    file("vendor/lib/a.js", "f();"),
    file("src/a.min.js", "f();"),
  ],
  quiet: [
    file("src/b.js", "f();", { files: { "src/a.js": f } }),
    file("src/builder/outline.js", "f();"),
    { files: { "run.sh": { mode: "100755", content: "a" } }, place: "run.sh", text: "echo 1" },
  ],
});
