// The line that a plan offers with a warning about its budget, pasted as it is.
import { afterEach, expect, it } from "vitest";
import { budgetOf } from "../../src/core/run/state.ts";
import { quickStage } from "../adapters/github/action/stage.ts";
import { oneUnit } from "./held.ts";
import { name, tearDown } from "./stage.ts";
import { talk } from "./talk.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const files = { ".github/quorum.yml": "budget: {runTokens: 60000}\n" };
const warning = "reach its budget";
const lineIn = (plan = ""): string => /```\n (\/quorum .*)\n ```/u.exec(plan)?.[1] ?? "";

it("approves with enough for the App, also after a wrong answer, but not for triage", async () => {
  const s = await talk({ files });
  const issue = await s.reach("quorum", "approval");
  await s.told(issue, warning);
  const line = lineIn((await s.status(issue))?.body);
  await s.say(issue, line, "tom");
  expect(budgetOf(s.run(issue)).runTokens).toBe(60_000);
  expect(await s.say(issue, `${line} 7b`)).toContain("confused");
  expect(await s.say(issue, line)).toContain("+1");
  await s.pass(minute);
  expect(s.count("approved")).toBe(1);
  expect((await s.status(issue))?.body).not.toContain(warning);
});

it("approves with enough for the Action", async () => {
  const s = await quickStage({ plan: oneUnit, files });
  const issue = await s.labelled();
  await s.job();
  await s.pass(minute);
  await s.admin.comment(name, "ann", issue, `${lineIn((await s.status(issue))?.body)}\n`);
  await s.job();
  const kinds = s.events.map(({ kind }) => kind).filter((one) => /Raised|approved/u.test(one));
  expect(kinds).toEqual(["budgetRaised", "approved"]);
});
