// Generators that an author finds and names, in the real sandbox.
import { describe, expect, it } from "vitest";
import type { Answer, Solution } from "../../../src/core/election/election.ts";
import { winnerFrom } from "../../../src/core/election/winner.ts";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import { explainStale } from "../../../src/features/generated-files/engine.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { stateOf } from "../../core/run/facts.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  passing,
  patchOf,
  swap,
  votingOn,
} from "../../engine/agents/workplace.ts";

const sandboxed = await inSandbox();

const banner = "<!-- This file was automatically generated. -->";
const command = "sh docs.sh";
const [rules, page] = ["rules.txt", "docs/rules.md"];
const files = {
  "docs.sh": `for f in rules options; do { echo '${banner}'; cat $f.txt; } > docs/$f.md; done\n`,
  [rules]: "quotes\n",
  [page]: `${banner}\nquotes\n`,
  // Somebody forgot to run the generator after adding an option.
  "options.txt": "width\ndepth\n",
  "docs/options.md": `${banner}\nwidth\n`,
};
const repository = (more = {}) =>
  sandboxed({ config: { test: passing }, files: { ...files, ...more } });

const adding = (path: string) => `SHELL\n${fenced(`echo tabs >> ${path}; ${command}`)}`;
const naming = `ANSWER\nsummary: Adds a rule.\ngenerate: \`${command}\``;

function read({ tree }: Workplace, answer: Answer) {
  assert(answer.kind === "code", `the answer counts: ${JSON.stringify(answer)}`);
  const after = treeAfterEdits(tree, answer.edits);
  const paths = [...new Set(answer.edits.map(({ path }) => path))].sort();
  return { patch: answer, after, paths, text: (path: string) => textAt(after, pathAt(path)) };
}

async function solve(place: Workplace, ...replies: readonly string[]) {
  const done = await ask(place, coding, ...replies);
  return { ...done, ...read(place, done.answer) };
}

/** The place of a corrector, after the patch was elected and has failed a later check. */
function afterFailure(place: Workplace, patch: Solution): Workplace {
  const state = stateOf(place.run, 0);
  assert(state.phase.kind === "voting", "the unit is in its election");
  const won = winnerFrom(state.phase.election, { patch, findings: [] }, { observes: true });
  return { ...place, run: { ...place.run, units: [{ ...state, failed: { won } }] } };
}

describe.skipIf(!isolates)(`a generator that an author names${needsBubblewrap}`, () => {
  it("keeps its pages in the patch, unflagged and without those that were stale", async () => {
    const done = await solve(repository(), adding(rules), naming);
    expect(done.seen[0]).toContain("Never leave that to a maintainer");
    expect(done.paths).toEqual([page, rules]);
    expect(done.patch).toMatchObject({
      summary: "Adds a rule.",
      flags: [],
      generation: { regenerated: [{ command, paths: [page] }], drifting: [] },
    });
  });

  it("is asked for if the author has only run it", async () => {
    const done = await solve(repository(), adding(rules), "ANSWER\nsummary: Adds.", naming);
    expect(done.told.at(-1)).toContain("in a line `generate:`");
    expect([done.paths, done.patch.flags]).toEqual([[page, rules], []]);
  });

  it("replaces an improvised command of the brief that writes the same files", async () => {
    const usual = repository();
    const { run } = usual;
    const units = run.plan.units.map((one) => ({ ...one, generate: "cat docs.sh | sh" }));
    const place = { ...usual, run: { ...run, plan: { ...run.plan, units } } };
    const { patch } = await solve(place, adding(rules), naming, "ANSWER as it is");
    expect(patch).toMatchObject({ flags: [], generation: { regenerated: [{ command }] } });
  });

  it("keeps a stale page that the change affects, also after formatting", async () => {
    const usual = repository();
    const format = 'sed -i s/tabs/TABS/ "$@"';
    const style = [{ name: "tidy", source: "", extensions: "txt", probe: ":", format }];
    const time = { baseMs: 1000, limitMs: 60_000 };
    const test = { command: passing, source: "", build: null, time };
    const counts = { passed: 1, failed: 0, skipped: 0 };
    const findings = { test, counts, red: [], lines: [], warnings: [], style };
    const place = { ...usual, run: withBaseFindings(usual.run, findings) };
    const done = await solve(place, adding("options.txt"), naming);
    expect(done.text("docs/options.md")).toBe(`${banner}\nwidth\ndepth\nTABS\n`);
    expect(done.patch.flags).toEqual([]);
  });

  it("runs again for an examiner, and for the corrector of the elected patch", async () => {
    const place = repository();
    const { patch } = await solve(place, adding(rules), naming);
    const replies = [`ANSWER\n${swap("spaces", "tabs", rules)}`, "ANSWER as it is"];
    const examined = await ask(place, examining(patch), ...replies);
    const repairing = { ...examining(), purpose: "repair" } as const;
    const repaired = await ask(afterFailure(place, patch), repairing, ...replies);
    const voted = await ask(place, votingOn(patch), ...replies);
    for (const { answer } of [examined, voted, repaired]) {
      expect(read(place, answer).text(page)).toBe(`${banner}\nquotes\nspaces\n`);
      expect(answer).toMatchObject({ flags: [] });
    }
  });

  it.each(["old", "new"])("copies what a voter adds to the %s file of tests", async (name) => {
    const [source, copy] = [`test/${name}.txt`, `test/copies/${name}.txt`];
    const place = repository({
      "docs.sh": "cp test/*.txt test/copies\n",
      "test/old.txt": "one\n",
      "test/copies/old.txt": "one\n",
    });
    const stands = "ANSWER as it is";
    const replies = [adding(rules), adding(source), naming, stands];
    const solved = await ask(place, { ...coding, withTests: true }, ...replies);
    const { patch } = read(place, solved.answer);
    const correction = `ANSWER\n${swap("spaces", "tabs", source)}`;
    const { answer } = await ask(place, votingOn(patch), correction, stands);
    const after = treeAfterEdits(place.tree, read(place, answer).patch.suite?.edits ?? []);
    expect(textAt(after, pathAt(copy))).toContain("spaces");
  });

  it("fails a verification once its page is out of date", async () => {
    const place = repository();
    const { patch, after } = await solve(place, adding(rules), naming);
    const [{ sandbox }, [unit]] = [place, place.run.plan.units];
    assert(sandbox !== null && unit !== undefined, "there is a sandbox and a unit");
    const moved = treeAfterEdits(after, patchOf(swap("dashes", "quotes", rules)).edits);
    const verdicts = [after, moved].map((tree) =>
      explainStale({ ...place, sandbox }, unit, tree, patch.generation),
    );
    expect(await Promise.all(verdicts)).toEqual([null, expect.stringContaining(page)]);
  });

  it("shows how it fails with the change, and can be withdrawn", async () => {
    const place = repository({ "docs.sh": `! grep tabs ${rules}\n` });
    const done = await solve(place, adding(rules), naming, "ANSWER\ngenerate: none");
    expect(done.told.at(-1)).toContain(`the generator \`${command}\` fails with your edits:\ntabs`);
    expect(done.paths).toEqual([rules]);
  });

  it("does not run if the author composed it", async () => {
    const composed = `ANSWER\ngenerate: echo invented >> ${page}`;
    const done = await solve(repository(), adding(rules), composed, "ANSWER as it is");
    expect(done.text(page)).not.toContain("invented");
    expect(done.patch.flags).toEqual(["generated"]);
  });
});
