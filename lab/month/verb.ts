// `month`: replays a month of issues and people on the forge, and audits what they saw.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { numberOf, Refusal, type Verb } from "../../src/cli/verb.ts";
import { audit } from "./audit/audit.ts";
import { threadMarkdown } from "./markdown.ts";
import { playMonth } from "./month.ts";
import { stories } from "./stories.ts";

export const verb: Verb = {
  usage: "npm run quorum -- month [--seed N] [--out DIR]",
  options: {
    seed: { type: "string", value: "N", help: "seed of people, replies and faults; 1" },
    out: { type: "string", value: "DIR", help: "folder that gets each thread as Markdown" },
    only: { type: "string", value: "TEXT", help: "only the issues whose title contains this" },
  },
  async run(values) {
    const seed = numberOf(values, "seed", { min: 1, max: 1e9, whole: true }, 1);
    const { out, only = "" } = values;
    const chosen = stories.filter(({ title }) => title.includes(String(only)));
    if (chosen.length === 0) throw new Refusal("No issue of the month has that in its title.");
    if (typeof out === "string") makeFolder(out);
    const dir = mkdtempSync(join(tmpdir(), "quorum-month-"));
    const evidence = await playMonth({ seed, dir, stories: chosen }).finally(() =>
      rmSync(dir, { recursive: true, force: true }),
    );
    for (const thread of typeof out === "string" ? evidence.threads : []) {
      const name = `${thread.repository.replace("/", "-")}-${thread.number}.md`;
      writeFileSync(join(String(out), name), threadMarkdown(thread));
    }
    const { figures, violations } = audit(evidence);
    const found = Object.entries(violations).flatMap(([kind, all]) =>
      all.map((one) => `${kind}: ${one}`),
    );
    for (const line of found) console.error(line);
    console.log(JSON.stringify({ seed, ...figures, violations: found.length }, null, 2));
    return found.length === 0 ? 0 : 1;
  },
};

function makeFolder(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(`The folder for --out cannot be created: ${because}. Choose another one.`);
  }
}
