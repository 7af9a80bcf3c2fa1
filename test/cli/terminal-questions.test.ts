// A question asked on the terminal.
import { PassThrough } from "node:stream";
import { describe, expect, it } from "vitest";
import { openDialog } from "../../src/cli/terminal-questions.ts";
import { wanted } from "../core/run/answers.ts";

describe("a question on the terminal", () => {
  const question = { text: "Up or down?", options: ["Up", "Down"] };

  it.each([
    ["z\nb\n", "b"],
    [" To even \n", "To even"],
    ["\nb\n", null],
    ["", null],
  ])("takes %j as %j", async (typed, answer) => {
    const [input, output] = [new PassThrough().end(typed), new PassThrough()];
    expect(await openDialog(new AbortController().signal, input, output).ask(question)).toBe(
      answer,
    );
    expect(String(output.read())).toContain("Up or down?\n  A  Up\n  B  Down");
  });

  it.each([
    ["y\nleft-pad\n", true],
    ["no\n", false],
    ["yes\n", null],
  ])("approves a package only by its name: %j", async (typed, approved) => {
    const [one, { signal }] = [wanted("left-pad in package.json"), new AbortController()];
    const input = new PassThrough().end(typed);
    expect(await openDialog(signal, input, new PassThrough()).confirm(one)).toBe(approved);
  });

  it("ends when the run is interrupted", async () => {
    const stop = new AbortController();
    const asked = openDialog(stop.signal, new PassThrough(), new PassThrough()).ask(question);
    stop.abort();
    expect(await asked).toBeNull();
  });
});
