// Commands as people type them, and text that only looks like one.
import { expect, it } from "vitest";
import { parseCommands, parseComment } from "../../../src/core/command/parse.ts";
import { unknownReply } from "../../../src/core/command/replies.ts";

const read = (text: string): readonly string[] =>
  parseCommands(text, "Acme-Bot").map((one) => {
    if (one.kind === "unknown") return `did you mean ${one.near}`;
    if (one.kind === "unclear") return `unclear ${one.command.verb}`;
    return `${one.command.verb} ${one.args}`.trim();
  });

const attribution = "On Mon, 5 Jan 2026 at 10:00, quorum[bot] <notifications@github.com> wrote:";

it.each([
  "/Quorum STOP",
  "/quorum\u00a0stop",
  "\u00a0/quorum\u2003stop\u3000",
  "\ufeff/quo\u200brum\u200d stop\u2060",
  "/quorum stop.",
  "/quorum stop!!",
  "/quorum stop, please 🙏",
  "/quorum please stop",
  "/quorum stop now!",
  "Hi,\r\n\r\n/quorum stop\r\n\r\nThanks",
  "> Comment `/quorum approve`\n/quorum stop",
  "> <details>\n> ```\n\n/quorum stop",
  "<!-- hidden -->\n/quorum stop",
  "```\n/quorum approve\n```\n/quorum stop",
  "<details>\n\n/quorum approve\n</details>\n\n/quorum stop",
  "Use `<details>` and `<!--`.\n/quorum stop",
  `/quorum stop\n\n${attribution}\n\n/quorum approve`,
  `/quorum stop\n\n${attribution.replace(" wrote", "\nwrote")}\n/quorum approve`,
  "/quorum stop\n-----Original Message-----\n/quorum approve",
  "/quorum stop\n________\nFrom: quorum[bot]\nSent: Monday\n\n/quorum approve",
  "/quorum stop\n\nAm 05.01.2026 schrieb quorum[bot]:\n/quorum approve",
  `${attribution}\n\n> /quorum approve\n\n/quorum stop`,
  "@Acme-Bot, stop",
  "@acme-bot stop",
  "@acme-bot[bot]: please stop.",
])("%j is a stop and nothing else", (text) => expect(read(text)).toEqual(["stop"]));

it.each([
  "You can write /quorum stop to stop it.",
  "/quorum stop stops the run.",
  "/quorum stop is what you type when it goes wrong",
  "~~~\n```\n/quorum stop",
  "````\n```\n/quorum stop\n````",
  "- ```\n  /quorum stop\n  ```",
  "`\n/quorum stop\n`",
  "Like this:\n\n    /quorum stop",
  "text <!--\n/quorum stop\n-->",
  "<DETAILS open><details>\n</details>\n\n/quorum stop\n</details>",
  "<pre>\n/quorum stop\n</pre>",
  "<blockquote>\n\n/quorum stop",
  "@quorum thanks!",
  "@acme-bot thanks!",
  "@acme-bot hello",
  "Ask @quorum about it.",
  "@acme-bot why did you change the parser?",
  "@acme-bot stop being so wordy in the docs",
  "@quorum-team stop",
  "@other stop",
  "/quorum/stop/index.ts",
  "/forum help",
  "quorum run",
])("%j is no command", (text) => expect(read(text)).toEqual([]));

it.each([
  ["/quorum run AUTO.", "run auto"],
  ["/quorum Help Run", "help run"],
  ["/quorum status?", "status"],
  ["/quorum approve, thanks! 👍", "approve"],
  ["/quorum reject Too big. Why not two?", "reject Too big. Why not two?"],
  ["/quorum reject: will break callers", "reject will break callers"],
  ["/quorum reject is the way to refuse a plan", "unclear reject"],
  ["/quorum choose lets you answer", "unclear choose"],
  ["/quorum approve?", "unclear approve"],
  ["/quorum stop?", "unclear stop"],
  [
    `/quorum choose Throw,\nlike this.\n\n${attribution}\n/quorum stop`,
    "choose Throw,\nlike this.",
  ],
  ["/qourum stop", "did you mean stop"],
  ["/quorm Approve", "did you mean approve"],
  ["/quorum-stop", "did you mean stop"],
  ["/quorumstop", "did you mean stop"],
  ["/ quorum stop", "did you mean stop"],
  ["/quorum rnu", "did you mean run"],
  ["/quorum run fast", "run fast"],
  ["/quorum budget ten dollars", "budget ten dollars"],
  ["/quorum drop u2 maybe", "drop u2 maybe"],
  ["/quorum reject too large", "reject too large"],
  ["@acme-bot aprove", "did you mean approve"],
])("%j reads as %j", (text, meaning) => expect(read(text)).toEqual([meaning]));

it.each(["@quorum stop", "Fine.\n@Quorum, please rename it"])(
  "%j gets its upgrade step",
  (text) => {
    expect(parseCommands(text, "acme-bot")).toEqual([
      { kind: "unknown", word: "@quorum", near: null },
    ]);
    expect(unknownReply("@quorum", null)).toMatch(/Write `\/quorum`.*upgrade step for `@quorum`/u);
  },
);

it("takes @quorum as a call only from an App of that name", () => {
  expect(parseCommands("@quorum stop", "quorum")).toMatchObject([{ command: { verb: "stop" } }]);
  expect(parseCommands("@quorum stop")).toMatchObject([{ kind: "unknown" }]);
});

it("reads several commands in order, and no more than ten", () => {
  const text = "/quorum budget 10\nand then\n/quorum choose Keep it\nas it is\n@acme-bot retry";
  expect(read(text)).toEqual(["budget 10", "choose Keep it\nas it is", "retry"]);
  expect(read("/quorum why\n".repeat(99)).slice(9)).toEqual(["why", "unclear why"]);
});

it.each([
  ["/quorum budget 12 and approve\n", ["budget 12", "approve"]],
  [
    " /quorum budget 12 and approve 1b 2: this and that",
    ["budget 12", "approve 1b 2: this and that"],
  ],
  [
    "/quorum budget 2 and budget 90k tokens and approve",
    ["budget 2", "budget 90k tokens", "approve"],
  ],
  ["/quorum budget 12 and approve?", ["budget 12", "unclear approve"]],
  ["> /quorum budget 12 and approve", []],
])("reads %j as %j", (text, meaning) => expect(read(text)).toEqual(meaning));

it("leaves out both lines of a mail's wrapped attribution", () => {
  const mail = `/quorum approve\n\n${attribution.replace("> ", ">\n")}\n\n> Ready.\n\nKeep it.`;
  expect(parseComment(mail).rest).toBe("> Ready.\n\nKeep it.");
});

it("joins the answers to several decisions, and no answers to questions", () => {
  const answers = "/quorum choose 1b\n/quorum status\n/quorum choose 2: Return null.";
  expect(read(answers)).toEqual(["choose 1b\n2: Return null.", "status"]);
  expect(read("/quorum choose Q1-a b\n/quorum choose Q2-a c")).toHaveLength(2);
});

it.each([
  ["/quorum stop, wrong issue", ["command"]],
  ["/quorum cancel", ["unknown"]],
  ["/quorum please continue", []],
  ["/quorum remove u1", ["unknown"]],
  ["/quorum drop everything", ["command"]],
  ["/quorum drop u7 and the rest", ["command"]],
  ["/quorum why utf8 and not ascii?", []],
  ["/quorum check utf8 input too", []],
])("reads %j as %j", (comment, kinds) => {
  expect(parseCommands(comment).map(({ kind }) => kind)).toEqual(kinds);
});
