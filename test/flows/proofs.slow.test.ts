// Proofs on the forge, with real agents, the real sandbox and the real Coq.
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { gateName } from "../../src/core/run/names.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { proofsMarkdown } from "../../src/features/proofs/report.ts";
import { opened } from "../adapters/sandbox/opened.ts";
import * as example from "../features/proofs/example.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { name, stage, tearDown, type Stage } from "./stage.ts";

afterEach(tearDown);

const { facts, proof, proving, statement, unproved } = example;
const coq = "provers: {coq: {}}\nlimits: {testRuns: 1}\n";
const settings = { ".github/quorum.yml": coq };
const proved = facts.replace(unproved, `${statement}\n${proof}`);
const path = "theories/Facts.v";

const first = { ref: "Facts.v#double_add", answers: [proving(statement, proof)] };
const one = "Theorem one : 1 = 1.";
const twoFiles = { _CoqProject: "-Q theories Demo\n", "theories/One.v": `${one}\nAdmitted.\n` };
const second = (...tactics: readonly string[]) => ({
  ref: "One.v",
  answers: tactics.map((tactic) => proving(one, `${tactic}. Qed.`).replace("Facts", "One")),
});

/** @param held authors of code answer once it resolves. */
async function started(
  units: readonly example.Proving[],
  more: Record<string, string> = {},
  held?: Promise<void>,
) {
  const sandbox = await opened();
  onTestFinished(() => sandbox.end());
  const [syntax, book] = [await openSyntax(), parseBook(example.book(...units))];
  assert(book.ok, JSON.stringify(book));
  const model = openBook({ book: book.value, seed: 1 });
  const prompts: Prompt[] = [];
  const s = await stage({
    sandbox,
    bare: true,
    files: { ...example.files, ...settings, ...more },
    speed: 20,
    agents: openAgents(syntax, machineTimeSlices(), ["book"]),
    model: {
      ...model,
      async sample(prompt, draw) {
        if (prompt.about.task.role !== "describe") prompts.push(prompt);
        if (prompt.about.task.role === "code") await held;
        return model.sample(prompt, draw);
      },
    },
  });
  return { s, prompts, issue: await s.labelled("quorum:auto", example.request) };
}

/** The pull request into `main`, once the gate on its head has a result. */
async function gated(s: Stage, isWanted: (sha: string) => boolean = () => true) {
  const read = async () => {
    const pull = (await s.pulls()).find(({ base }) => base.ref === "main");
    const gate = pull && isWanted(pull.head.sha) ? await s.check(pull.head.sha, gateName) : null;
    return pull && gate?.conclusion ? { ...pull, ...gate.output, gate: gate.conclusion } : null;
  };
  await until("the gate concludes", async () => (await read()) !== null);
  const found = await read();
  assert(found !== null, "the gate stays");
  return found;
}

async function pushed(s: Stage, branch: string, files: Record<string, string>) {
  const sha = await s.forge.admin.pushCommit(name, "ann", { branch, message: "By hand" }, files);
  return gated(s, (head) => head === sha);
}

describe.skipIf(!example.hasCoq)(`proofs${example.needsCoq}`, { timeout: 240_000 }, () => {
  it("corrects a proof by Coq's error, and asks for a report on every later commit", async () => {
    const unit = { ...first, first: proving(statement, "Proof. reflexivity. Qed.") };
    const { s, prompts, issue } = await started([unit]);
    const pull = await gated(s);
    expect(pull.gate).toBe("success");
    expect(pull.summary).toMatch(/✅ .*: Coq [\d.]+/u);
    expect(pull.body).toContain(statement);
    expect(pull.body).toContain(proofsMarkdown(s.run(issue), 0).at(-1));
    expect(pull.body).not.toMatch(new RegExp(`${phrases.testsPassed}|${phrases.onlyRead}`, "iu"));
    const roles = prompts.map(({ about }) => about.task.role);
    expect([...new Set(roles)].sort()).toEqual(["approval", "brief", "code", "examine"]);
    const asked = prompts.filter(({ about }) => about.task.role === "code");
    expect(asked.map((one) => JSON.stringify(one).includes("Unable to unify"))).toEqual([
      false,
      true,
    ]);
    expect(JSON.stringify(asked[0])).toContain(statement);

    await s.forge.admin.pushCommit(
      name,
      "ann",
      { branch: "main", message: "More" },
      { "b.md": "" },
    );
    expect((await gated(s, (sha) => sha !== pull.head.sha)).gate).toBe("success");
    const weakened = await pushed(s, pull.head.ref, {
      [path]: proved.replace("n + n", "double n"),
    });
    expect(weakened.gate).toBe("failure");
    expect(weakened.summary).toContain(phrases.statementChanged);
    expect((await pushed(s, pull.head.ref, { [path]: facts })).summary).toContain(
      phrases.theoremOpen,
    );
    const other = { [path]: proved.replace("auto.", "now auto.") };
    expect((await pushed(s, pull.head.ref, other)).summary).toContain(phrases.proverAccepted);
  });

  it("does not pass a statement that a person changed on the run branch", async () => {
    const [changed, held] = [facts.replace("double 0 = 0", "0 = 0"), Promise.withResolvers<void>()];
    const units = [first, second("auto")];
    const { s, issue } = await started(units, twoFiles, held.promise);
    await until("the run branch is there", () => s.run(issue).branch.head !== null);
    const commit = { branch: s.run(issue).branch.name, message: "Weaken" };
    await s.forge.admin.pushCommit(name, "ann", commit, { [path]: changed });
    held.resolve();
    // The last unit's own gate is on the same commit.
    await until("the whole is judged", () => s.run(issue).final.ready?.gate?.standing === "failed");
    expect(await gated(s)).toMatchObject({
      gate: "failure",
      summary: expect.stringContaining(phrases.statementChanged),
    });
  });

  it("counts different proofs as one behaviour, beside tests, and lists all units'", async () => {
    const test = `"printf 'TAP version 13\\\\nok 1 - a\\\\n1..1\\\\n'"`;
    const { s, issue } = await started([first, second("auto", "trivial", "easy", "reflexivity")], {
      ...twoFiles,
      ".github/quorum.yml": `${coq}vote: {unanimous: 3}\ntest: ${test}`,
    });
    const pull = await gated(s);
    expect(pull.gate).toBe("success");
    expect(pull.body).toContain(" 2 theorems:");
    expect(pull.body).toContain(`${phrases.keptTheorems} 1 `);
    expect(pull.body).toContain(`${phrases.openTheorems} \`Demo.Facts.double_same\`.`);
    const phase = s.run(issue).units[1]?.phase;
    expect(phase).toMatchObject({ won: { votes: 3, runnerUp: 0 }, proof: { tests: 1 } });
    expect(phase?.kind === "merged" && phase.won?.versions).toBeGreaterThan(1);
  });
});

it("starts no work without a sandbox, even where CI could verify", async () => {
  const s = await stage({ files: { ...example.files, ...settings } });
  const issue = await s.labelled();
  await s.told(issue, "provers:");
  expect(s.run(issue).phase.kind).toBe("failed");
  expect(await s.pulls()).toEqual([]);
});
