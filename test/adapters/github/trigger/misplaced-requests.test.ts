// What the App does with a comment that another app has posted in a person's name.
import { expect, it } from "vitest";
import { ann, commentBody, labelBody } from "../memory.ts";
import { reactor } from "../reactor.ts";

const app = { id: 3, slug: "assistant", name: "Assistant", permissions: { issues: "write" } };
const report = "I have read the plan, and these are my notes on it. ".repeat(200);

function throughApp(body: string, id = 55, sender = ann) {
  const payload = commentBody(body, id, {}, { sender });
  const comment = { ...payload.comment, user: sender, performed_via_github_app: app };
  return { ...payload, comment };
}

async function running() {
  const stage = reactor();
  await stage.hear("issues", labelBody("quorum"));
  stage.reactions.length = 0;
  return stage;
}

it.each([
  ["a command", "/quorum stop"],
  ["a command below a long text", `${report}\n\n/quorum approve`],
  ["a request in plain words", "@quorum please use tabs"],
])("refuses %s, and gives the reason", async (_name, body) => {
  const { hear, runs, said, reactions } = await running();
  await hear("issue_comment", throughApp(body));
  expect(said()).toEqual([expect.stringContaining("an app posted your comment")]);
  expect([runs.told, reactions]).toEqual([[], ["55 confused"]]);
});

it.each([
  ["words that are not for Quorum", throughApp(report)],
  ["a stranger", throughApp("/quorum stop", 55, { ...ann, login: "stranger" })],
  ["a bot", throughApp("/quorum stop", 55, { ...ann, type: "Bot" })],
])("neither hears nor answers %s", async (_name, payload) => {
  const { hear, runs, said, reactions } = await running();
  await hear("issue_comment", payload);
  expect([runs.told, said(), reactions]).toEqual([[], [], []]);
});

it("writes one comment for an app that keeps repeating its command", async () => {
  const { hear, said, reactions } = await running();
  for (const id of [55, 56, 57]) await hear("issue_comment", throughApp("/quorum stop", id));
  expect([said().length, reactions.length]).toEqual([1, 3]);
});
