// Flows test what users get. They start runs as the product does.
import { expect, it } from "vitest";
import { sources } from "./source.ts";

/** These only pass on what a test asks for, or test how they do. */
const plumbing = ["test/flows/stage.ts", "test/flows/terms.test.ts"];

const flowsWith = (pattern: RegExp): readonly string[] =>
  sources("test/flows")
    .filter(({ file, lines }) => !plumbing.includes(file) && pattern.test(lines.join("\n")))
    .map(({ file }) => file);

it("finds no flow that writes a run's first event itself", () => {
  expect(flowsWith(/kind: "started",|\bstartedWith\b|engine\/stage\.ts/u)).toEqual([]);
});
