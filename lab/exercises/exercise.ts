// The exercises, and each as a repository with an issue.
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { z } from "zod";
import { packageFile } from "../../src/core/package-files.ts";

const calls = z.record(z.string(), z.string()).transform((all) => Object.entries(all));

const schema = z
  .object({
    signature: z.string(),
    task: z.string(),
    example: calls.pipe(z.tuple([z.tuple([z.string(), z.string()])])),
    hidden: calls,
    solution: z.string(),
  })
  .transform(({ example, ...rest }) => {
    const name = rest.signature.slice(0, rest.signature.indexOf("("));
    const [[call, expected]] = example;
    return { ...rest, name, path: `src/${name}.js`, example: { call, expected } };
  });

export type Exercise = z.output<typeof schema>;

export const readExercises = (): readonly Exercise[] =>
  z.array(schema).parse(parse(readFileSync(packageFile("sample/exercises/tasks.yaml"), "utf8")));

export const sourceOf = ({ signature }: Exercise, body = 'throw new Error("not implemented");') =>
  `export function ${signature} {\n  ${body}\n}\n`;

/** All files of the repository before the change. */
export const filesOf = (exercise: Exercise): Readonly<Record<string, string>> => ({
  "package.json": '{ "type": "module", "scripts": { "test": "node --test" } }\n',
  [exercise.path]: sourceOf(exercise),
  [`test/${exercise.name}.test.js`]: [
    'import assert from "node:assert/strict";',
    'import test from "node:test";',
    `import { ${exercise.name} } from "../${exercise.path}";`,
    "",
    'test("is exported", () => {',
    `  assert.equal(typeof ${exercise.name}, "function");`,
    "});",
    "",
  ].join("\n"),
});

export const issueOf = ({ signature, task, example }: Exercise) => ({
  title: `Implement ${signature}`,
  body: `${task} For example, \`${example.call}\` gives \`${example.expected}\`.`,
});
