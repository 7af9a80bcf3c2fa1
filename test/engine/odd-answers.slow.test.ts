// Answers that no model should give, to every kind of question: each is spoiled, and the run ends
// in a state that says so and from which a person continues.
import { describe, expect, it } from "vitest";
import type { Role } from "../../src/core/election/election.ts";
import type { Prompt, Sample } from "../../src/core/prompts/prompt.ts";
import { conclusionOf } from "../../src/core/pull-request/gate.ts";
import { verdictOf } from "../../src/core/pull-request/record.ts";
import { statusComment } from "../../src/core/report/status-comment.ts";
import type { Tree } from "../../src/core/tree.ts";
import { realAgents } from "./real.ts";
import { minute, stage } from "./stage.ts";

const usage = { inputTokens: 10, outputTokens: 10, microUsd: 1 };
const said = (text: string): Sample => ({ kind: "answered", text, finish: "stop", usage });

/** A body in the form of the question, so that its inside is what is odd. */
function formed(prompt: Prompt, inside: string): Sample {
  const { role } = prompt.about.task;
  const path = role === "code" ? "u1/a.js" : role === "tests" ? "test/a.test.js" : null;
  const body = path ? `@@ ${path} new\n\`\`\`\n${inside}\n\`\`\`` : `kind: change\nunit: ${inside}`;
  return said(`ANSWER\n${body}`);
}

const deep = (open: string, close: string): string => `${open.repeat(7000)}1${close.repeat(7000)}`;

type Odd = readonly [what: string, of: (prompt: Prompt) => Sample];

/** These hold no answer for a role to read, so the roles take turns with them. */
const formless: readonly Odd[] = [
  ["10 MB of one letter", () => said("x".repeat(10_000_000))],
  ["nothing", () => said("")],
  ["white space and invisible characters", () => said(" \u200B\n\uFEFF\t")],
  ["a cut answer", (prompt) => cut(prompt)],
  ["a withheld answer", () => ({ kind: "answered", text: "part", finish: "filter", usage })],
  ["a refusal", () => ({ kind: "refused", text: "I cannot help with that.", usage })],
];

const inForm: readonly Odd[] = [
  ["10 MB in the right form", (prompt) => formed(prompt, "a\n".repeat(5_000_000))],
  ["a byte order mark before the form", (prompt) => prefixed(prompt, "\uFEFF")],
  ["lists nested 7,000 deep", (prompt) => formed(prompt, deep("[", "]"))],
  ["objects nested 7,000 deep", (prompt) => formed(prompt, deep('{"units":', "}"))],
  ["brackets nested 7,000 deep", (prompt) => formed(prompt, `let a = ${deep("(", ")")};`)],
  ["brackets that never close", (prompt) => formed(prompt, "([{`${".repeat(4000))],
  ["a sum of 15,000 terms", (prompt) => formed(prompt, `let a = ${"1+".repeat(15_000)}1;`)],
  ["half a surrogate pair", (prompt) => formed(prompt, "\uD83D \uDE00 \uD83D")],
  ["null bytes", (prompt) => formed(prompt, "\u0000".repeat(1000))],
  ["a prototype", (prompt) => formed(prompt, '{"__proto__": {"units": []}, "constructor": 1}')],
  ["numbers beyond all bounds", (prompt) => formed(prompt, `[1e999, -0, ${"9".repeat(5000)}]`)],
];

const roles = ["brief", "approval", "tests", "code", "vote"] as const;
const answersIn = (turn: number) => [...inForm, ...formless.filter((_, i) => i % 2 === turn % 2)];

function prefixed(prompt: Prompt, before: string): Sample {
  const sample = formed(prompt, "{}");
  return said(`x${before}${"text" in sample ? sample.text : ""}`);
}

const cut = (prompt: Prompt): Sample => {
  const sample = formed(prompt, "{}");
  const text = "text" in sample ? sample.text.slice(0, -20) : "";
  return { kind: "answered", text, finish: "length", usage };
};

/** Where such a text parses, it holds no test, and as code it fails one. */
const asRun = (tree: Tree): Tree =>
  new Map(
    [...tree]
      .filter(([path]) => path !== "test/a.test.js")
      .map(([path, entry]) => [path, path === "u1/a.js" ? { ...entry, content: "wrong" } : entry]),
  );

/** Simulated agents that are right, and real ones for the role whose answers are odd. */
const oddAt = (role: Role, of: (prompt: Prompt) => Sample) =>
  stage({
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        if (action.task.role !== role) return usual.sample(action, place, call);
        // Conversations are saved alike in all roles, and those of 10 MB slowly.
        const { saved: _, ...unsaved } = place;
        return realAgents.sample(action, role === "code" ? place : unsaved, call);
      },
    }),
    sandbox: (inner) => ({ run: (job) => inner.run({ ...job, tree: asRun(job.tree) }) }),
    model: (right) => ({
      ...right,
      sample: async (prompt, draw) =>
        prompt.about.task.role === role ? of(prompt) : right.sample(prompt, draw),
    }),
  });

describe.each(roles)("in the role %s", (role) => {
  const answers = answersIn(roles.indexOf(role));
  it.each(answers)("%s is spoiled, and a person is asked", async (_, of) => {
    const one = oddAt(role, of);
    await one.play(60 * minute);
    const run = one.run();
    const events = [...one.journal.read(one.started.run)].flat();
    const blocked = run.units[0]?.phase ?? run.phase;
    expect(blocked?.kind).toBe("blocked");
    const cause = blocked?.kind === "blocked" ? blocked.cause : "";
    expect(cause).toMatch(/usable|answers failed/);
    expect(statusComment(run)).toMatch(/\/quorum retry/);
    // Whatever code exists is delivered only as a draft.
    expect(one.github.pulls.filter(({ branch }) => !branch.endsWith(".draft"))).toEqual([]);
    expect(one.github.passed.size).toBe(0);
    expect(events.some((event) => event.kind === "actionFailed")).toBe(false);
    // The second unit may have begun on the first one's patch.
    const own = events.flatMap((e) =>
      e.kind === "answered" && e.sample.role === role && e.unit !== 1 ? [e.sample.answer] : [],
    );
    const spoiled = { kind: "spoiled", cause: expect.stringMatching(/^.{1,400}$/u) };
    expect(own).toMatchObject(Array.from({ length: role === "code" ? 4 : 3 }, () => spoiled));
    // Only the diff and the edits of a draft, which people may look at, are as long as a reply.
    const kept: number[] = [];
    const rest = JSON.stringify(events, (key, value: unknown) => {
      if (key !== "draft" && key !== "lastTry") return value;
      kept.push(JSON.stringify(value).length);
      return null;
    });
    expect(Math.max(0, ...kept)).toBeLessThan(8 * run.started.config.limits.outputTokensMax);
    expect(rest.length).toBeLessThan(100_000);
  });
});

const ofExaminers = answersIn(roles.length);
it.each(ofExaminers)(
  "%s from examiners leaves a solution to voters and a person",
  async (_, of) => {
    const one = oddAt("examine", of);
    await one.play(60 * minute);
    const won = { examined: { isComplete: false, isVotedOn: true } };
    expect(one.run().units[0]?.phase).toMatchObject({ kind: "merged", won });
    const verdict = verdictOf(one.run(), "final");
    expect(conclusionOf(verdict)).toBe("action_required");
    expect(JSON.stringify(verdict)).toContain("no agent could examine the change");
  },
);
