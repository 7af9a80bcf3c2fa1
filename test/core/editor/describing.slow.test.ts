// The editor's description in a run. Quorum lists whatever it leaves out, and never waits in vain.
import { expect, it } from "vitest";
import { patchOf } from "../../../lab/simulate/examining.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { requestTexts, withRequests } from "../../../lab/simulate/requests.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { reviewNotesText } from "../../../src/core/report/review-notes.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { openAgents } from "../../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../../src/engine/tree/indexes.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { syntax } from "../context/repository.ts";
import { maintainer, planOf } from "../run/facts.ts";
import { minute, type Play, type Stage } from "../../engine/stage.ts";
import { choice } from "../decisions/facts.ts";
import { describing, limit, outage } from "./editing.ts";

const [whole, lacking] = ["It is new. It refuses days [F1].", "It is new."].map(
  (text) => `<overview>\n${text}\n</overview>`,
) as [string, string];

/** `bodies` has each text that GitHub was given for a pull request into the base branch. */
async function played(answers: readonly string[], play: Play = {}) {
  const bodies: string[] = [];
  const one = describing(answers, {
    repository: (usual) => ({
      ...usual,
      propose(draft) {
        if (draft.base === "main") bodies.push(draft.body);
        return usual.propose(draft);
      },
      describe(pull, draft) {
        if (draft.base === "main") bodies.push(draft.body);
        return usual.describe(pull, draft);
      },
    }),
    ...play,
  });
  await one.play(120 * minute);
  expect(one.run().phase.kind).toBe("review");
  return { ...one, bodies };
}

it("opens the pull request with the editor's text, and repeats none of its facts", async () => {
  const { bodies, prompts, run } = await played([whole]);
  expect(prompts.map(({ user }) => user.includes(`F1 (limit): ${limit}`))).toEqual([true]);
  expect(bodies).toEqual([expect.stringMatching(/^It is new\. It refuses days\.\n\nFixes #/u)]);
  expect(bodies[0]).not.toContain(limit);
  expect(reviewNotesText(run())[0]).toBe("It is new. It refuses days.");
});

it("tells the editor once which fact is missing", async () => {
  const { bodies, prompts } = await played([lacking, whole]);
  expect(prompts[1]?.turns?.[0]?.feedback).toContain("does not tell F1");
  expect(bodies[0]).toContain("It refuses days.");
});

it.each([lacking, outage, "as it is"])("lists that fact if it then gets %j", async (second) => {
  const { bodies } = await played([lacking, second]);
  expect(bodies[0]).toMatch(/^It is new\.\n[^]*### Limits\n\n- Days are not supported\./u);
});

it.each([outage, "as it is"])("lists the facts itself if it only gets %j", async (answer) => {
  const { bodies } = await played([answer]);
  expect(bodies[0]).toContain(`### Limits\n\n- ${limit}`);
});

it("has only the final pull request of several units described", async () => {
  const { bodies, prompts } = await played([whole], { plan: planOf(unit("u1"), unit("u2")) });
  expect(prompts.map(({ about }) => about.unit)).toEqual([null]);
  expect(bodies.at(-1)).toMatch(/^It is new\. It refuses days\./u);
});

const disputed: Play = {
  troubles: { "Unit u1": "ambiguous" },
  config: { vote: defaultConfig.vote },
};

async function overrule(one: Stage): Promise<void> {
  const read = readOverruling(one.run(), choice("1b", { at: one.time.now() }));
  assert(read?.ok === true, "the pull request lists a decision");
  void one.engine().tell(one.started.run, read.value);
  await one.play(60 * minute);
}

it("has it written again once a decision is overruled, and shows the earlier text", async () => {
  const answers = [whole];
  const one = await played(answers, disputed);
  answers[0] = whole.replace("It is new.", "It has changed.");
  await overrule(one);
  expect(one.prompts[1]?.user).toContain("It is new. It refuses days.");
  expect(one.bodies.map((body) => body.split(".")[0])).toEqual(["It is new", "It has changed"]);
});

it("keeps the earlier text, and names its commit, if a correction gets no new one", async () => {
  const answers = [whole];
  const one = await played(answers, disputed);
  const described = one.run().branch.head?.slice(0, 12) ?? "";
  answers[0] = outage;
  await overrule(one);
  expect(one.bodies.at(-1)).toMatch(new RegExp(`^> .*${described}.*\n\nIt is new\\.`, "u"));
});

/** Agents who do what requests say, and give each commit a subject. */
const obliging: Play = {
  agents: (usual) => ({
    ...openAgents(syntax, withoutPauses, usual.models),
    ...usual,
    async sample(...asked) {
      const answer = await withRequests(usual).sample(...asked);
      return answer.kind === "code" ? { ...answer, stated: { commit: "Say it" } } : answer;
    },
  }),
};

/** Each attempt's patch has a file of its own. */
const correctingAnew = (usual: Agents): Agents => ({
  ...usual,
  async sample(action, ...rest) {
    const answer = await usual.sample(action, ...rest);
    if (answer.kind !== "code" || action.attempt === 1) return answer;
    const key = `attempt${action.attempt}`;
    return { ...answer, key, edits: [...answer.edits, ...patchOf([key], "right").edits] };
  },
});

function request(one: Stage, text: string): void {
  const at = one.time.now();
  const event = { kind: "fixRequested", at, by: maintainer, key: `${at}`, text } as const;
  void one.engine().tell(one.started.run, event);
}

/** The second request arrives when the first is pushed, before the editor has described that. */
async function requestTwice(second: string, laterAnswer: string, terms: Play["terms"] = {}) {
  const [answers, waiting] = [[whole], [second]];
  const one: Awaited<ReturnType<typeof played>> = await played(answers, {
    ...obliging,
    terms,
    watch({ kind }) {
      const text = kind === "finalPushed" && waiting.pop();
      if (text) request(one, text);
    },
  });
  const described = one.run().branch.head?.slice(0, 12) ?? "";
  answers[0] = laterAnswer;
  request(one, requestTexts.easy);
  await one.play(60 * minute);
  return { described, body: one.bodies.at(-1) };
}

it("names the commit that the text is about, not a later one that got a gate", async () => {
  const { described, body } = await requestTwice(requestTexts.easy, outage);
  expect(body).toMatch(new RegExp(`^> .*${described}.*\n\nIt is new\\.`, "u"));
});

it("names the commit of the latest text, even if that commit never got a gate", async () => {
  const answers = [whole];
  const heads: string[] = [];
  const one = await played(answers, {
    ...obliging,
    // Each of the first two commits fails in CI, and gets a correction.
    green: (_, n) => n > 2,
    agents: (usual) => correctingAnew(obliging.agents?.(usual) ?? usual),
    watch(event) {
      if (event.kind === "pushed") heads.push(event.head.slice(0, 12));
      if (event.kind === "opened" && heads.length === 2) answers[0] = outage;
    },
  });
  expect(new Set(heads).size).toBe(3);
  expect(one.bodies.at(-1)).toMatch(new RegExp(`^> .*${heads[1]}.*\n\nIt is new\\.`, "u"));
});

it("publishes the text of a correction after a later request has changed nothing", async () => {
  const changed = whole.replace("It is new.", "It has changed.");
  const { body } = await requestTwice(requestTexts.question, changed);
  expect(body).toMatch(/^It has changed\./u);
});

it("publishes it too if the pull request is not ready yet, whose gate then waits", async () => {
  const steps: string[] = [];
  const waiting = new Map([
    ["opened", requestTexts.easy],
    ["remarkAnswered", requestTexts.question],
  ]);
  const one = describing([whole], {
    ...obliging,
    watch(event) {
      const { kind } = event;
      if (["pushed", "described", "opened"].includes(kind)) steps.push(kind);
      if (event.kind === "gatePosted" && event.conclusion === "success") steps.push("passed");
      const text = waiting.get(kind);
      if (text && waiting.delete(kind)) request(one, text);
    },
  });
  await one.play(60 * minute);
  expect(one.run().remarks?.rounds).toMatchObject([
    { unit: 0, outcome: { kind: "pushed" } },
    { unit: 0, outcome: { kind: "declined" } },
  ]);
  const sincePush = new Set(steps.slice(steps.lastIndexOf("pushed")));
  expect([...sincePush]).toEqual(["pushed", "described", "opened"]);
});

it("takes a new title from the editor only after a correction", async () => {
  const one = await played([`title: Refuse days\n${whole}`], disputed);
  expect(unitPull(one.run(), 0).title).toBe("Unit u1");
  await overrule(one);
  expect(unitPull(one.run(), 0).title).toBe("Refuse days");
});

it("publishes the new text after a halt that came before it", async () => {
  const answers = [whole];
  let onPush = () => {};
  const one = await played(answers, {
    ...disputed,
    watch: ({ kind }) => {
      if (kind === "finalPushed") onPush();
    },
  });
  const tell = (event: Event) => void one.engine().tell(one.started.run, event);
  const said = () => ({ at: one.time.now(), by: maintainer });
  onPush = () => tell({ kind: "stopped", ...said(), because: "" });
  answers[0] = whole.replace("It is new.", "It has changed.");
  await overrule(one);
  expect([one.run().phase.kind, one.bodies.at(-1)]).toEqual([
    "stopped",
    expect.not.stringContaining("It has changed"),
  ]);
  tell({ kind: "retried", ...said() });
  await one.play(60 * minute);
  expect(one.bodies.at(-1)).toMatch(/^It has changed\./u);
});

it("opens no pull request without the text, wherever the process dies", async () => {
  const { calls } = await played([whole]);
  for (const when of ["before", "after"] as const) {
    for (let at = 1; at <= calls.length; at += 1) {
      const { bodies } = await played([whole], { dies: (call) => (call === at ? when : null) });
      const openings = new Set(bodies.map((body) => body.split("\n")[0]));
      expect([...openings], `${when} ${calls[at - 1]}`).toEqual(["It is new. It refuses days."]);
    }
  }
});
