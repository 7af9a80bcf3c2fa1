// The help of the command line and of each verb, whole. `vitest -u` records the file again.
import { expect, it, vi } from "vitest";
import { obey } from "../../src/cli.ts";
import { openTerminal } from "../../src/cli/terminal.ts";

async function printedBy(...args: readonly string[]): Promise<string> {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  try {
    expect(await obey(args, openTerminal([]))).toBe(0);
    return log.mock.calls.map(([line]) => `${line}\n`).join("");
  } finally {
    log.mockRestore();
  }
}

it("keeps the list of verbs and the help of each", async () => {
  const list = `${await printedBy("help")}\n${await printedBy("help", "benchmarks")}`;
  const texts = [list];
  for (const [verb] of list.matchAll(/(?<=^ {2})\S+/gmu)) {
    texts.push(`════ ${verb}\n${await printedBy(verb, "--help")}`);
  }
  await expect(texts.join("\n")).toMatchFileSnapshot("help.txt");
});
