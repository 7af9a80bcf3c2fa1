// An agent with a shell: what its commands change is its solution, and no reply is bought twice.
import { describe, expect, it } from "vitest";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { AnsweredSample } from "../../../src/core/prompts/tools.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  coding,
  fenced,
  inSandbox,
  passing,
  right,
  source,
  swap,
  usage,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const place = sandboxed();

type Used = { readonly command: string } | { readonly edits: string } | { readonly answer: string };

const calling = (...uses: readonly Used[]): AnsweredSample => ({
  kind: "answered",
  text: "",
  finish: "stop",
  usage,
  calls: uses.map((use, i) => ({
    id: `call${i}`,
    name: "command" in use ? "shell" : "edits" in use ? "edit" : "answer",
    arguments: JSON.stringify(use),
  })),
});
const shell = (command: string) => calling({ command });
const done = calling({ answer: "Done." });
const fix = `sed -i 's/Math.round(x)/${right}/' ${source}`;
const resultsIn = ({ prompts }: { readonly prompts: readonly Prompt[] }) =>
  (prompts.at(-1)?.turns ?? []).flatMap(({ calls = [] }) => calls.map(({ result }) => result));
const containing = (text: string): unknown => expect.stringContaining(text);
const fixed = { kind: "code", edits: [{ path: source }], diff: containing(right) };

describe.skipIf(!isolates)("an author with a workspace", () => {
  it("hands in what its commands changed", async () => {
    const asked = await ask(place, coding, shell(fix), done);
    expect(asked.answer).toMatchObject(fixed);
    expect(resultsIn(asked)).toEqual([containing(`[Changed: ${source}]`)]);
  });

  it("is told what to do next after the results of its calls, and not in one", async () => {
    const asked = await ask(
      place,
      coding,
      calling({ answer: swap(right, "no such line") }),
      shell(fix),
      done,
    );
    const [turn] = asked.prompts.at(-1)?.turns ?? [];
    expect(turn?.calls?.[0]?.result).toMatch(/^<problem (\w+)>[^]*<\/\1>$/);
    expect(turn?.feedback).toMatch(/answer|send/i);
  });

  it("uses its tools in plain text", async () => {
    const { answer, told } = await ask(place, coding, `SHELL\n${fenced(fix)}`, "ANSWER\nDone.");
    expect(answer).toMatchObject(fixed);
    expect(told).toEqual([containing(`[Changed: ${source}]`)]);
  });

  it("edits, runs and answers in one reply", async () => {
    const reply = calling(
      { edits: swap(right) },
      { command: `grep sign ${source}` },
      { answer: "" },
    );
    expect(await ask(place, coding, reply)).toMatchObject({
      answer: fixed,
      prompts: { length: 1 },
    });
  });

  it("is not taken at its answer after a step that failed", async () => {
    const reply = calling({ edits: swap(right, "absent") }, { answer: "" }, { command: "ls" });
    const asked = await ask(place, coding, reply, swap(right));
    expect(resultsIn(asked)).toEqual([
      containing("could not be applied"),
      containing("not taken"),
      "Not carried out.",
    ]);
    expect(asked.answer).toMatchObject(fixed);
  });

  it("goes on in its workspace after an answer that failed", async () => {
    const replies = [swap("Math.floor(x)"), shell(`sed -i 's/Math.floor(x)/${right}/' ${source}`)];
    const { answer, told } = await ask(place, coding, ...replies, done);
    expect(told[0]).toContain("rounds halves up");
    expect(answer).toMatchObject(fixed);
  });

  it("keeps scratch files while it works, and leaves them out of its solution", async () => {
    const replies = [
      shell("echo kept > repro.txt; echo too > /tmp/a"),
      shell("cat repro.txt /tmp/a"),
    ];
    const asked = await ask(place, coding, ...replies, shell(fix), done);
    expect(resultsIn(asked)[1]).toContain("kept\ntoo");
    expect(asked.answer).toMatchObject(fixed);
  });

  it("has its changes to files that are not its own undone", async () => {
    const path = ".github/workflows/ci.yml";
    const write = shell(`mkdir -p .github/workflows; echo 'on: push' > ${path}; ${fix}`);
    const asked = await ask(place, coding, write, shell(`cat ${path}`), done);
    expect(resultsIn(asked)).toEqual([
      containing(`[Undone: ${path} is not yours to change.]`),
      containing("No such file"),
    ]);
    expect(asked.answer).toMatchObject(fixed);
    expect(asked.answer).not.toHaveProperty("withheld");
  });

  it("gets the red flags of any other solution", async () => {
    const { answer } = await ask(place, coding, shell(`echo 'debugger;' >> ${source}`), done);
    expect(answer).toMatchObject({ kind: "spoiled", flag: "breakpoint" });
  });

  it("sees both ends of a long output, and can read the rest", async () => {
    const asked = await ask(
      place,
      coding,
      shell("seq 100000"),
      shell("read-on 50000"),
      swap(right),
    );
    const [result = "", rest] = resultsIn(asked);
    expect(rest).toMatch(/\n50000\n50001\n[^]*read-on 51/u);
    expect(result).toMatch(/\n1\n2\n[^]*\[Lines \d+-\d+ are cut[^]*\n100000\n/u);
    expect(result.length).toBeLessThan(11_000);
  });

  it("keeps the edits of a command that hangs", async () => {
    const short = sandboxed({ config: { test: passing }, limits: { testSeconds: 3 } });
    const asked = await ask(short, coding, shell(`${fix}; sleep 600`), calling({ answer: "" }));
    expect(resultsIn(asked)[0]).toMatch(/did not end within 3 seconds[^]*Changed: src/u);
  });

  it("hands in its work even if it never answers", async () => {
    expect((await ask(place, coding, shell(fix), shell("true"))).answer).toMatchObject(fixed);
  });

  it("continues where it was interrupted, with its edits and its paid replies", async () => {
    let json: string | null = null;
    const saved = { load: async () => json, save: async (text: string) => void (json = text) };
    const down = new OutsideError("503", { outcome: "none" });
    const before = ask({ ...place, saved }, coding, shell("echo one"), shell(fix), down);
    await expect(before).rejects.toBe(down);
    const after = await ask({ ...place, saved }, coding, done);
    expect(after).toMatchObject({ answer: fixed, prompts: { length: 1 } });
    expect(resultsIn(after)).toEqual([containing("one"), containing("Changed")]);
    const other = await ask({ ...place, saved }, { role: "tests" }, "", "", "");
    expect(other.prompts[0]?.turns).toEqual([]);
  });

  it("says what it is doing", async () => {
    const steps: string[] = [];
    await ask(
      { ...place, onStep: (step) => steps.push(step) },
      coding,
      shell("ls\nsrc"),
      swap(right),
    );
    expect(steps).toEqual(["thinks", "runs ls src", "thinks", "has its answer tested"]);
  });
});

it("offers no tools where there is no sandbox", async () => {
  const { prompts } = await ask({ ...place, sandbox: null }, coding, swap(right));
  expect(prompts[0]?.tools).toBeUndefined();
  expect(prompts[0]?.system).toContain("READ path");
});
