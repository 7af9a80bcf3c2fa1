// `quorum eval`: its output, and what it says of wrong and retired options.
import { describe, expect, it, vi } from "vitest";
import { obey } from "../../../src/cli.ts";
import { openTerminal } from "../../../src/cli/terminal.ts";

async function run(...args: readonly string[]) {
  const out = vi.spyOn(console, "log").mockImplementation(() => undefined);
  const error = vi.spyOn(console, "error").mockImplementation(() => undefined);
  try {
    const code = await obey(["eval", ...args], openTerminal([]));
    return { code, out: out.mock.calls.join("\n"), error: error.mock.calls.join("\n") };
  } finally {
    out.mockRestore();
    error.mockRestore();
  }
}

const small = ["--seeds=1", "--p=.9"];

describe("eval", { timeout: 60_000 }, () => {
  it("prints a row for each method", async () => {
    expect((await run(...small)).out.match(/^\| 0\.9 /gmu)).toHaveLength(4);
  });

  it("prints the world and the figures as JSON", async () => {
    const { out } = await run(...small, "--forms=one", "--json");
    const at = [{ p: 0.9, quorum: { wrong: { of: 40 } } }];
    expect(JSON.parse(out)).toMatchObject({ world: { texts: 1 }, at });
  });

  it.each(["--tasks=clamp", "--language=go", "--split=reported", "--model=openai", "--measure"])(
    "refuses %s with its upgrade step",
    async (flag) => {
      const { code, error } = await run(...small, flag);
      expect(code).toBe(2);
      expect(error).toContain(`upgrade step for \`${flag.split("=")[0]}\``);
    },
  );

  it.each([
    ["--p=1.5", "--p takes numbers from .05 to .99 between commas"],
    ["--forms=two", '--forms is "one" or "several", not "two"'],
    ["--seeds=0", "--seeds must be a whole number"],
  ])("refuses %s", async (flag, words) => {
    const { code, error } = await run(flag);
    expect(code).toBe(2);
    expect(error).toContain(words);
  });
});
