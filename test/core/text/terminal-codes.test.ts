// Text that was pasted from a terminal reads like the same text without colours.
import { describe, expect, it } from "vitest";
import { issueText } from "../../../src/core/brief/issue.ts";
import { plain } from "../../../src/core/report/markdown.ts";
import { sanitize, sanitizeLog, withoutCodes } from "../../../src/core/text/sanitize.ts";

const common: readonly [string, string][] = [
  ["colours", "\x1b[1;32mok\x1b[0m 1\x1b[m"],
  ["24-bit colours", "\x1b[38;2;1;2;3mok\x1b[38:5:196m 1"],
  ["a progress line", "\x1b[?25l\x1b[2K\x1b[1Gok\x1b[K 1\x1b[?25h"],
  ["a cleared screen", "\x1b[H\x1b[2Jok 1"],
  ["a link", "\x1b]8;;https://example.org/\x1b\\ok\x1b]8;;\x1b\\ 1"],
  ["a window title", "\x1b]0;me@host: ~\x07ok\x1b[0m 1"],
  ["the reset of tput", "ok\x1b(B\x1b[m 1"],
];

const places = (log: string) => ({
  title: `Fails after ${log}`,
  body: `It says ${log}\n\n\`\`\`\n${log}\n\`\`\`\n\n    ${log}\n\n<pre>${log}</pre>`,
  comments: [{ by: "ann", body: log }],
});

describe.each(["\x1b", "\uFFFD", "^[", "␛"])("with %j as the escape character", (escape) => {
  it.each(common)("%s leave no trace in an issue, a comment or a log", (_, printed) => {
    const log = printed.replaceAll("\x1b", escape);
    expect(issueText(places(log))).toBe(issueText(places("ok 1")));
    expect(sanitize(log).text).toBe("ok 1");
    expect(sanitizeLog(log)).toBe("ok 1");
  });
});

it.each<[string, string]>([
  ...common,
  ["8-bit codes", "\x9b32mok\x9d0;title\x9c 1"],
  ["a device control string", "\x1bPq#0;2\x1b\\ok 1"],
  ["a saved cursor and keypad modes", "\x1b7\x1b=ok\x1b8\x1b> 1\x1bc"],
])("takes %s out of a program's output and of a pull request's title", (_, printed) => {
  expect(withoutCodes(printed)).toBe("ok 1");
  expect(plain(printed)).toBe("ok 1");
});

it("lets no unfinished sequence swallow the lines after it", () => {
  expect(sanitizeLog("\x1b]0;title\nok\x07")).toBe("0;title\nok");
});

it.each([
  String.raw`It prints \x1b[32m, \033[0m, \e[1m, \u001b[2K and ESC[0m.`,
  '```js\nexpect(green("a")).toBe("\\x1b[32ma\\x1b[0m");\n```',
  "```sh\ngrep '^[[:alpha:]]' | grep '^[[0-9]' | grep '^[[A-Z]' | grep '^[(B]'\n```",
  "It prints `^[[32mok^[[0m` instead of `ok`.",
  "The log ends with ^[[0m, and the up key prints ^[[A.",
  "caf\uFFFD[1] and a[32m]",
])("keeps an issue about escape codes as it is: %j", (text) => {
  expect(sanitize(text).text).toBe(text);
});

it.each(["\x1b", "\uFFFD"])("spells %j out where a sentence is about the code", (escape) => {
  expect(sanitize(`It prints \`${escape}[32mok\`, not \`ok\`.`).text).toBe(
    "It prints `\\x1b[32mok`, not `ok`.",
  );
  expect(issueText({ title: `Stray ${escape}[0m in logs`, body: "" })).toContain(
    "Stray \\x1b[0m in logs",
  );
});

it("does not take a coloured line for a fence, which would let a hidden comment through", () => {
  expect(sanitize("\x1b[0m```\n<!-- hidden -->").text).toBe("```\n");
});
