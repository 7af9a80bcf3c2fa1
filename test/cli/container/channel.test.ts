// The messages between a command and its container.
import { PassThrough } from "node:stream";
import { expect, it } from "vitest";
import { messagesIn, sendTo } from "../../../src/cli/container/channel.ts";

it("passes text with any kind of line break", async () => {
  const [stream, message] = [
    new PassThrough(),
    { kind: "stdout", text: "a\r\n\u2028b\u2029" },
  ] as const;
  sendTo(stream)(message);
  stream.end();
  const heard = [];
  for await (const one of messagesIn(stream)) heard.push(one);
  expect(heard).toEqual([message]);
});
