// What is a command, what is none, and what each one comes to.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseCommands } from "../../../src/core/command/parse.ts";
import {
  helpReply,
  misusedReply,
  notPermittedReply,
  unknownReply,
} from "../../../src/core/command/replies.ts";
import { commandOf, commands } from "../../../src/core/command/table.ts";
import { commandTable } from "../../manual-tables.ts";

const parseCommand = (text: string) => parseCommands(text)[0] ?? ({ kind: "none" } as const);

const sent = { at: 5, by: { id: 9, login: "ann" }, key: "comment:1" };
const chosen = (text: string) => ({
  kind: "tell",
  event: { kind: "chosen", ...sent, unit: null, text },
});
const effectOf = (text: string) => {
  const parsed = parseCommand(text);
  return parsed.kind === "command" ? parsed.command.effect(parsed.args, sent) : parsed;
};
const rejected = (because: string) => ({
  kind: "tell",
  event: { kind: "rejected", ...sent, because },
});

describe("a command", () => {
  it.each([
    ["/quorum run", { kind: "start", mode: "plan" }],
    ["/quorum run auto", { kind: "start", mode: "auto" }],
    ["/quorum approve", { kind: "tell", event: { kind: "approved", ...sent } }],
    [
      "/quorum reject too big",
      { ...rejected("too big"), event: { ...rejected("too big").event, replans: true } },
    ],
    ["/quorum reject", rejected("no reason given")],
    ["/quorum choose A", chosen("A")],
    ["/quorum choose b\r\n\r\n> quoted mail", chosen("b")],
    ["/quorum choose Throw:\r\n  f(0)\u0007", chosen("Throw:\n  f(0)")],
    ["/quorum choose\nA list", chosen("A list")],
    ["/quorum status", { kind: "report", about: "status" }],
    ["/quorum why", { kind: "report", about: "why" }],
    ["/quorum stop", { kind: "tell", event: { kind: "stopped", ...sent } }],
    ["/quorum retry", { kind: "tell", event: { kind: "retried", ...sent } }],
    ["/quorum help", { kind: "help", verb: null }],
    ["/quorum help run", { kind: "help", verb: "run" }],
    ["/quorum", { kind: "help", verb: null }],
    ["\r\n  \n   /quorum\tstatus  \r\nthank you", { kind: "report", about: "status" }],
  ])("%j is carried out", (text, effect) => {
    expect(effectOf(text)).toEqual(effect);
  });

  it("refuses an answer that is empty or too long, and cuts none", () => {
    const text = "x".repeat(4000);
    expect(effectOf(`/quorum choose ${text}`)).toEqual(chosen(text));
    expect(effectOf(`/quorum choose ${text}x`)).toMatchObject({ kind: "misused" });
    expect(effectOf("/quorum choose \n")).toMatchObject({ kind: "misused" });
  });

  it.each(["/quorum stop u1", "/quorum run fast", "/quorum help a b"])(
    "%j with arguments that do not fit is not",
    (text) => expect(effectOf(text)).toMatchObject({ kind: "misused" }),
  );

  it.each([
    "",
    "please /quorum approve",
    "> /quorum approve",
    ">/quorum approve",
    "    /quorum approve",
    "\t/quorum approve",
    "```\n/quorum approve\n```",
    "`/quorum approve`",
    "<!--\n/quorum approve\n-->",
    "- /quorum approve",
  ])("%j is none", (text) => expect(parseCommand(text)).toEqual({ kind: "none" }));

  it.each([
    ["/quorum aprove", "approve"],
    ["/quorum stpo", "stop"],
    ["/quorum ａpprove", "approve"],
  ])("%j is unknown, near %s", (text, near) => {
    expect(parseCommand(text)).toMatchObject({ kind: "unknown", near });
  });

  it("never throws", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme", maxLength: 200 }), (text) => {
        const parsed = parseCommand(text);
        if (!/q/i.test(text)) expect(parsed.kind).toBe("none");
      }),
      { seed: 3 },
    );
  });

  it("never gets more than 500 characters of arguments, on one line", () => {
    const parsed = parseCommand(`/quorum budget ${"x\u0007".repeat(1000)}\nmore`);
    expect(parsed.kind === "command" ? parsed.args.length : 0).toBe(500);
    expect(parsed.kind === "command" ? parsed.args : "").not.toMatch(/[\u0000-\u001f]/);
  });
});

describe("the table", () => {
  it("names every verb once, each written as it is used", () => {
    expect(new Set(commands.map((one) => one.verb)).size).toBe(commands.length);
    for (const one of commands) {
      expect(one.usage.startsWith(one.verb)).toBe(true);
      expect(commandOf(one.verb)).toBe(one);
    }
  });

  it("lets nobody below write change a run", () => {
    for (const one of commands) {
      const kinds = ["", "1"].map((args) => one.effect(args, sent).kind);
      if (kinds.includes("tell") || kinds.includes("start")) expect(one.needs).toBe("write");
    }
  });

  it("becomes the manual's table", () => {
    expect(commandTable()).toMatchSnapshot();
  });
});

describe("the words about commands", () => {
  it("say what happened and what can be done", () => {
    const approve = commandOf("approve");
    expect(approve).not.toBeNull();
    if (!approve) return;
    expect([
      helpReply(null),
      helpReply("run"),
      helpReply("nonsense"),
      unknownReply("aprove", "approve"),
      misusedReply(approve, "it takes no arguments"),
      notPermittedReply(approve),
    ]).toMatchSnapshot();
  });

  it("carry no mention, reference or markup out of a comment", () => {
    const words = unknownReply("@octo/team#1`<img>", "run");
    expect(words).not.toMatch(/@|#1|<img>|octo`/);
  });
});
