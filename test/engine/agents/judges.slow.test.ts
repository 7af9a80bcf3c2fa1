// What examiners and voters are shown.
import { describe, expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { examined, having } from "../../core/run/answers.ts";
import { unit } from "../../core/run/facts.ts";
import {
  ask,
  examining,
  fenced,
  inSandbox,
  patchOf,
  right,
  source,
  swap,
  votingOn,
  heldToPlan,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();

/** A version that adds the same long passage as all others, and a last line of its own. */
function version(last: string) {
  const lines = [...Array.from({ length: 900 }, (_, n) => `// Shared line ${n}.`), last];
  const patch = patchOf(`@@ ${source} append\n${fenced(lines.join("\n"))}`);
  return { ...patch, key: last, diff: lines.map((line) => `+${line}`).join("\n") };
}
const versions = ["first();", "second();", "third();"].map(version);
const one = patchOf(swap(right));

describe("an examiner", () => {
  it("sees one whole diff, and of each other version what differs", async () => {
    const task = examining(...versions);
    const [seen = ""] = (await ask(workplace(), task)).seen;
    expect(seen.split("Shared line 450.")).toHaveLength(2);
    expect(seen).toMatch(/version B, as a diff from version A[^]*-first\(\);\n904 \+second\(\);/u);
    expect(seen).toMatch(/version C, as a diff from version A[^]*-first\(\);\n904 \+third\(\);/u);
    expect(seen).not.toContain("lack of room");
  });

  it("sees no generated or minified file, but snapshots", async () => {
    const created = (path: string, text: string) => `@@ ${path} new\n${fenced(text)}`;
    const written = patchOf(
      swap(right) +
        created("lib/round.js", "generated();") +
        created("web/all.js", "minified();".repeat(600)) +
        created("test/round.snap", "snapshot"),
    );
    const paths = written.edits.map(({ path }) => path).filter((path) => /^lib|snap$/u.test(path));
    const generation = { regenerated: [{ command: "make", paths }], stale: [], drifting: [] };
    const task = examining({ ...written, generation });
    const [seen = ""] = (await ask(workplace(), task)).seen;
    expect(seen).toContain(
      `1  export function round(x) {\n  -  return Math.round(x);\n2 +  return`,
    );
    expect(seen).toMatch(/1 \+snapshot[^]*not shown: lib\/round.js, web\/all.js/u);
    expect(seen).not.toMatch(/generated\(|minified\(/u);
  });

  it("is told that the brief is only a reading, unless a person has approved it", async () => {
    const place = heldToPlan(workplace());
    const approved = { ...place.run, started: { ...place.run.started, mode: "plan" } } as const;
    const task = examining(...versions);
    const seenIn = async (run: typeof place.run) => (await ask({ ...place, run }, task)).seen[0];
    expect(await seenIn(place.run)).toContain("one agent's reading");
    expect(await seenIn(approved)).not.toContain("one agent's reading");
  });

  it("reads the unit's text only beside other units", async () => {
    const alone = workplace({ unit: { does: "Use the exponent style of Decimal." } });
    const units = [...alone.run.plan.units, unit("u2")];
    const beside = { ...alone, run: { ...alone.run, plan: { units } } };
    const task = examining(one);
    expect((await ask(alone, task)).seen[0]).not.toContain("exponent style");
    expect((await ask(beside, task)).seen[0]).toContain("exponent style");
  });

  it("hears what the authors chose", async () => {
    const { seen } = await ask(workplace(), examining({ ...one, choices: ["-0 stays"] }));
    expect(seen[0]).toMatch(/<about A[^<]*-0 stays/u);
  });

  it.skipIf(!isolates).each([
    [null, "No build runs before the script"],
    ["true", "`true` runs on each side before the script"],
  ])("is told whether a build runs: %j", async (build, words) => {
    const { seen } = await ask(sandboxed({ config: { setup: build } }), examining(one));
    expect(seen[0]).toContain(words);
  });
});

it("shows a voter what was measured and left, but not what its author chose", async () => {
  const claim = { says: "An opinion.", quote: "", call: null };
  const changed = [{ input: "round(7)", today: "7", after: "8", kind: "also", why: "" }] as const;
  const rest = { unchanged: 0, departures: [], differences: 0, worse: [] };
  const comparison = { ...rest, changed, unreached: [`${source}:77`] };
  const patch = examined({ ...one, choices: [claim.says] }, { comparison });
  const objections = [{ ...claim, says: "Grave.", should: "", isRegression: true }];
  const known = { objections, findings: having("rare", [{ ...claim, says: "Slight." }]) };
  const [seen] = (await ask(workplace(), votingOn(patch, known))).seen;
  expect(seen).toMatch(/^<findings.*\nF1, blocking: Grave\.\n\nF2, rare: Slight\.\n<\//mu);
  expect(seen).toMatch(/round\(7\)\n {2}today: 7\n {2}now: 8[^]*round.mjs:77/u);
  expect(seen).not.toContain(claim.says);
});
