// One table row for each Git clone: what a run learns from its history, and the processor time.
import { execFileSync } from "node:child_process";
import { machineClock } from "../../src/adapters/clock.ts";
import { gitPast } from "../../src/adapters/git/history.ts";
import { sha } from "../../src/core/kernel.ts";
import { dayOf } from "../../src/engine/stores.ts";
import { mineHistory } from "../../src/features/risk/engine.ts";
import {
  aucOf,
  riskFromHistory,
  settledChanges,
  similarTo,
} from "../../src/features/risk/model.ts";
import { noModelText } from "../../src/features/risk/report.ts";

const paths = process.argv.slice(2);
if (paths.length === 0) {
  console.error("Usage: npm run bench:risk -- CLONE…");
  process.exit(2);
}

/** About what one unit adds. */
const smallLines = 40;
const columns = ["Clone", "Commit", "Changes", "Newer half", "Fixed", "Up to", "AUC"];
const more = ["AUC, small changes", "Fixed: smallest fifth", "Largest fifth", "Node CPU s"];
const row = (cells: readonly unknown[]): void => console.log(`| ${cells.join(" | ")} |`);

row([...columns, ...more]);
row([...columns, ...more].map(() => "---"));
for (const path of paths) {
  const found = execFileSync("git", ["-C", path, "rev-parse", "--absolute-git-dir", "HEAD"]);
  const [dir = "", head = ""] = found.toString().split("\n");
  const before = process.cpuUsage();
  const stop = new AbortController().signal;
  const mined = await mineHistory(gitPast(dir), sha(head), { clock: machineClock, stop });
  const risk = riskFromHistory(mined, dayOf);
  const { user, system } = process.cpuUsage(before);
  const [all, seconds] = [settledChanges(mined), ((user + system) / 1e6).toFixed(1)];
  const known = [path, head.slice(0, 7), all.length];
  if (risk.kind === "none") {
    row([...known, `no model: ${noModelText(risk)}`, ...Array<string>(6).fill(""), seconds]);
    continue;
  }
  const { auc, changes, fixed, until } = risk.quality;
  const small = aucOf(all.slice(0, changes).filter(({ size }) => size <= smallLines));
  const shares = [1, 1e6]
    .map((size) => similarTo(risk, size))
    .map((one) => `${Math.round((100 * one.fixed) / one.changes)}%`);
  row([...known, changes, fixed, until, auc.toFixed(2), small.toFixed(2), ...shares, seconds]);
}
