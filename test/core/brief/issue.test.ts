// What agents see of an issue, when it is too long, and what counts as a quote of it.
import { describe, expect, it } from "vitest";
import { isQuoted, issueRefusal, issueText } from "../../../src/core/brief/issue.ts";

const log = Array.from({ length: 2000 }, (_, i) => `2026-01-05 10:00:00 worker ${i}`).join("\n");
const fenced = (text: string): string => `\`\`\`\n${text}\n\`\`\``;

describe("issueText", () => {
  it("has the title as written, then the body and each comment sanitised alone", () => {
    const title = "[Bug]: <!--a--> (&lt;)";
    const comments = [
      { by: "ann", body: "Yes." },
      { by: "eve", body: "<!-- x -->" },
    ];
    const text = issueText({ title, body: "Do it.\r\n<!-- open", comments });
    expect(text).toBe(`${title}\n\nDo it.\n\n\nComment by ann:\nYes.`);
  });

  it("is whole up to the limit", () => {
    const body = fenced("x".repeat(31_989));
    expect(issueText({ title: "T", body })).toBe(`T\n\n${body}`);
  });

  it.each([
    ["a fenced log", fenced(log)],
    ["a pasted log", log],
    ["an indented log", log.replace(/^/gm, "    ")],
    ["one long line of code", fenced(`worker 0${"😀".repeat(20_000)}worker 1999`)],
  ])("leaves out only the middle of %s, and says so", (_, long) => {
    const rest = `${"Some words. ".repeat(1000)}\n${fenced("y".repeat(3000))}`;
    const issue = { title: "T", body: `Before.\n\n${long}\n${rest}` };
    const text = issueText(issue);
    expect(text).toMatch(/Before[^]*worker 0[^]*left out \d+ characters[^]*worker 1999/);
    expect([text.endsWith(rest), text.isWellFormed()]).toEqual([true, true]);
    expect(text.length).toBeGreaterThan(31_000);
    expect(issueRefusal(issue)).toBeNull();
  });

  it("never cuts prose: too much of it is refused with the limit", () => {
    const issue = { title: "T", body: "Some words.\n".repeat(3000) };
    expect(issueText(issue)).toContain(issue.body);
    expect(issueRefusal(issue)).toContain("at most 32000");
  });
});

describe("isQuoted", () => {
  const text =
    "**Halves** don’t round:\n> `round(2.5)` should\n> be “3”.\n- 半数应\n远离零\nFix it";

  it.each([
    "halves don't round",
    'round(2.5) should be "3"',
    "Halves … should be 3",
    "Halves [...] `be`",
    "半数应远离零。",
    "Fix it.",
  ])("takes %j", (quote) => expect(isQuoted(quote, text)).toBe(true));

  it.each(["", " … ", "**", "t", "零", "t … 3", "alve", "round(-2.5)", "be 4", "should … halves"])(
    "refuses %j",
    (quote) => expect(isQuoted(quote, text)).toBe(false),
  );
});
