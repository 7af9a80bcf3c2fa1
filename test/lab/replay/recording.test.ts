// A recorded conversation is served again, whatever its tools have printed since.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { recordTo, replayFrom, serve } from "../../../lab/replay/recording.ts";

const opening = (variant: string) => [
  { role: "system", content: "You are a voter." },
  { role: "user", content: `The patch.\n${variant}` },
];
const after = (printed: string) => [
  ...opening("First."),
  { role: "assistant", content: "SHELL\ntime f" },
  { role: "user", content: printed },
];

async function ask(url: string, messages: readonly object[]) {
  const body = JSON.stringify({ messages });
  const reply = await fetch(`${url}/chat/completions`, { method: "POST", body });
  return reply.ok ? await reply.json() : reply.status;
}

it("serves each answer once, to the sample and the turn that it was given to", async () => {
  const folder = mkdtempSync(join(tmpdir(), "recording-"));
  const [file, missed] = [join(folder, "run.jsonl"), [] as string[]];
  let count = 0;
  const model = await serve(() => [200, (count += 1)]);
  const recorder = await serve(recordTo(file, model.url));
  for (const messages of [opening("First."), opening("Second."), after("0.3 s")])
    await ask(recorder.url, messages);
  const replay = await serve(replayFrom(file, (one) => missed.push(one)));
  onTestFinished(() => {
    for (const server of [model, recorder, replay]) server.close();
    rmSync(folder, { recursive: true });
  });

  const replies = [];
  for (const messages of [after("0.1 s"), opening("Second."), opening("First."), after("0.1 s")])
    replies.push(await ask(replay.url, messages));
  expect(replies).toEqual([3, 2, 1, 400]);
  expect(missed).toHaveLength(1);
});
