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
  expect(await Array.fromAsync(messagesIn(stream))).toEqual([message]);
});
