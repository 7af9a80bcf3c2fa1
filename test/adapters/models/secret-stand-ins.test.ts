// The model server sees no secret of a prompt, and its edits of a file with one still fit.
import { afterEach, expect, it } from "vitest";
import { z } from "zod";
import { machineClock } from "../../../src/adapters/clock.ts";
import { openModel } from "../../../src/adapters/models/model.ts";
import { disguiseSecrets } from "../../../src/adapters/models/secret-stand-ins.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { registerSecrets } from "../../../src/engine/secrets.ts";
import { nock } from "../../nock.ts";
import { leaked, personalToken, random, shaped } from "../../secrets.ts";
import { completion, draw, host, key, prompt, saying, settings } from "./questions.ts";

afterEach(() => nock.cleanAll());

const request = z.object({ messages: z.array(z.object({ content: z.string() })) });

/** Asks a server that makes its answer from the question as it arrived. */
async function ask(given: Partial<Prompt>, answer: (user: string) => string) {
  let seen: string[] = [];
  nock(host)
    .post("/v1/chat/completions")
    .reply(200, async (sent: Request) => {
      seen = request.parse(await sent.json()).messages.map(({ content }) => content);
      return completion(saying(answer(seen[1] ?? "")));
    });
  const model = openModel(settings(), machineClock, null);
  const sample = await model.sample({ ...prompt, ...given }, draw);
  return { seen, text: sample.kind === "failed" ? sample.because : sample.text };
}

it.each([...shaped, ["the key in use", key, key.slice(3)] as const])(
  "sends a stand-in for %s, and restores it in the answer",
  async (_, text, secret) => {
    const file = `const fixture = \`${text}\`;\nexport const size = 1;\n`;
    const given = { system: file, user: file, turns: [{ reply: file, feedback: file }] };
    const answer = await ask(given, (user) => user.replace("size = 1", "size = 2"));
    expect(answer.seen.map((one) => one.length)).toEqual([0, 1, 2, 3].map(() => file.length));
    expect(new Set(answer.seen).size).toBe(1);
    expect(leaked(answer.seen.join(), secret)).toEqual([]);
    expect(answer.text).toBe(file.replace("size = 1", "size = 2"));
  },
);

it("keeps a token's format, and restores one that the answer splits", async () => {
  const split = (token: string): string => `"${token.slice(0, 20)}" +\n"${token.slice(20)}"`;
  const { seen, text } = await ask({ user: personalToken }, split);
  expect(seen[1]).toMatch(/^ghp_[A-Za-z0-9]{36}$/);
  expect(text).toBe(split(personalToken));
});

it.each(['connect(user, "§")', 'get("/items/§")', "t(`§`)", "id: §", "./login §"])(
  "restores a password that moves to %s, and hides it there in the next step",
  (code) => {
    const password = random("moved", 24);
    const given = { ...prompt, user: `password="${password}"` };
    const { prompt: sent, restore } = disguiseSecrets(given);
    const standIn = sent.user.slice(10, -1);
    expect(standIn).not.toBe(password);
    const reply = restore(code.replace("§", standIn));
    expect(reply).toBe(code.replace("§", password));
    const next = disguiseSecrets({ ...given, turns: [{ reply, feedback: "" }] }).prompt;
    expect(next.turns?.[0]?.reply).toBe(code.replace("§", standIn));
  },
);

it("gives no secret to an answer whose own prompt did not hold it", async () => {
  const [, standIn = ""] = (await ask({ user: personalToken }, () => "Done.")).seen;
  expect((await ask({}, () => standIn)).text).toBe(standIn);
});

function conversationWith(text: string): Prompt {
  const calls = [{ id: "1", name: "shell", arguments: text, result: text }];
  return { ...prompt, system: text, user: text, turns: [{ reply: text, feedback: text, calls }] };
}

it("hides and restores the secret of an earlier turn at every step", () => {
  const given = conversationWith(personalToken);
  for (const step of [disguiseSecrets(given), disguiseSecrets(given)]) {
    expect(JSON.stringify(step.prompt)).not.toContain(personalToken);
    expect(step.restore(step.prompt.user)).toBe(personalToken);
  }
});

it("searches earlier turns again for a secret that is registered later", () => {
  const secret = "plain-words-until-they-are-registered";
  const given = conversationWith(secret);
  expect(disguiseSecrets(given).prompt).toEqual(given);
  registerSecrets([secret]);
  expect(leaked(JSON.stringify(disguiseSecrets(given).prompt), secret)).toEqual([]);
});

it("searches a new question that keeps the same turns", () => {
  const given = conversationWith("Nothing here is secret.");
  disguiseSecrets(given);
  expect(disguiseSecrets({ ...given, user: personalToken }).prompt.user).not.toBe(personalToken);
});
