// `npm run bench:known-good -- --list FILE --out FOLDER`: hands maintainers' own commits to `quorum
// run`, one at a time. What FOLDER already holds is not measured again.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse } from "yaml";
import { z } from "zod";
import { removeFolder } from "../../src/adapters/sandbox/folders.ts";
import { runByHand, type ByHand } from "./by-hand.ts";
import { checkOut, entryShape, readCommit, type Entry } from "./commit.ts";
import { commitLines, seconds, totalsOf, type Measured } from "./report.ts";
import { readResult, type RunResult } from "./result.ts";

const { values } = parseArgs({
  options: {
    list: { type: "string" },
    out: { type: "string" },
    only: { type: "string" },
    count: { type: "string", default: "24" },
    again: { type: "boolean", default: false },
    "by-hand": { type: "boolean", default: false },
    "by-hand-seconds": { type: "string", default: "300" },
  },
});
if (values.list === undefined || values.out === undefined) {
  console.error("Give --list FILE and --out FOLDER. See lab/known-good/README.md.");
  process.exit(2);
}
const [list, out] = [resolve(values.list), resolve(values.out)];
const positive = z.coerce.number().positive();
const count = positive.parse(values.count);
const byHandLimitMs = positive.parse(values["by-hand-seconds"]) * 1000;
const entries = z
  .array(entryShape)
  .parse(parse(readFileSync(list, "utf8")))
  .filter(({ name }) => values.only?.split(",").includes(name) ?? true)
  .map((entry) => ({ ...entry, clone: resolve(dirname(list), entry.clone) }));

async function kept<T>(file: string, measure: () => Promise<T>): Promise<T> {
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as T;
  const result = await measure();
  writeFileSync(file, JSON.stringify(result, null, 2));
  return result;
}

/** No key and no setting of the caller reaches the run, but for where its registries are. */
function environmentIn(folder: string): NodeJS.ProcessEnv {
  const isSetting = /^(?:OPENAI_|ANTHROPIC_|QUORUM_(?!REGISTRIES_PATH|MICROMAMBA))/u;
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !isSetting.test(name))),
    QUORUM_CACHE: join(folder, "cache"),
    XDG_STATE_HOME: join(folder, "state"),
    QUORUM_MODEL: "known-good",
    QUORUM_MODEL_API: "chat",
    // This model answers at once, so the usual limit would count as Quorum's time.
    QUORUM_MODEL_TOKENS_PER_MINUTE: "1000000000",
  };
}

async function runQuorum(entry: Entry, folder: string, limitMs: number): Promise<RunResult> {
  await removeFolder(folder);
  mkdirSync(folder);
  checkOut(entry.clone, `${entry.commit}^`, join(folder, entry.name));
  writeFileSync(join(folder, "entry.json"), JSON.stringify(entry));
  const { subject, body } = readCommit(entry);
  writeFileSync(join(folder, "issue.md"), `# ${subject}\n\n${body}\n`);
  const output = openSync(join(folder, "output.txt"), "w");
  const startMs = performance.now();
  const child = spawn(process.execPath, [join(import.meta.dirname, "run.ts"), folder], {
    env: environmentIn(folder),
    stdio: ["ignore", output, output],
    timeout: Math.ceil(limitMs),
  });
  await once(child, "exit");
  const ms = performance.now() - startMs;
  await removeFolder(join(folder, "cache"));
  const ending = child.killed ? `It was stopped after ${seconds(limitMs)}.` : null;
  return readResult(entry, folder, { ms, ending });
}

const measured: Measured[] = [];
for (const entry of entries) {
  if (measured.length >= count) break;
  const folder = join(out, entry.name);
  mkdirSync(folder, { recursive: true });
  const byHand = await kept<ByHand>(join(folder, "by-hand.json"), () =>
    runByHand(entry, folder, byHandLimitMs),
  );
  if (!byHand.hasPassed || values["by-hand"]) {
    const verdict = byHand.hasPassed ? "passes" : "skipped, because it does not pass";
    console.log(`${entry.name}: ${verdict} by hand (${seconds(byHand.ms)})`);
    continue;
  }
  const quorum = join(folder, "quorum");
  if (values.again) await removeFolder(quorum);
  const run = await kept(join(quorum, "result.json"), () =>
    runQuorum(entry, quorum, 10 * byHand.ms + 180_000),
  );
  measured.push({ entry, byHand, run });
  console.log(commitLines({ entry, byHand, run }).join("\n"));
}
if (measured.length > 0) {
  const { lines, isMet } = totalsOf(measured);
  console.log(`\n${lines.join("\n")}`);
  process.exitCode = isMet ? 0 : 1;
}
