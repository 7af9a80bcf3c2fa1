// Agents are told whether a build runs before their tests and scripts.
import { expect, it } from "vitest";
import { checksSection } from "../../../src/core/prompts/weak-evidence.ts";

const test = { command: "npm test", source: "package.json", time: { baseMs: 1, limitMs: 1000 } };
const build = { command: "npm run build", source: "package.json" };

it.each([
  [null, null, "No separate build runs"],
  [build, null, "Quorum runs `npm run build` on each version"],
  [null, "make", "Quorum runs `make` on each version"],
  [build, "make", "Quorum runs `make && npm run build` on each version"],
])("names the build %j after the setup %j", (detected, setup, sentence) => {
  expect(checksSection({ ...test, build: detected }, 1000, setup)[1]).toContain(sentence);
});

it("names the runtime's version, without its place on the host", () => {
  const lines = ["toolchain: Python 3.11.7 from /opt/python", "install: uv, from uv.lock"];
  expect(checksSection({ ...test, build }, 1000, null, lines)[1]).toContain("on Python 3.11.7;");
});

it("states the time limit of the tests, also where they are quick today", () => {
  expect(checksSection({ ...test, build }, 120_000)[1]).toContain("must end within 120 seconds");
});
