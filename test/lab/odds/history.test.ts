// The history's section of `odds --repo`.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { historySection, riskIn } from "../../../lab/odds/history.ts";
import { largeOnesFixed, writeHistory } from "../../adapters/git/past.ts";

const path = mkdtempSync(join(tmpdir(), "quorum-odds-"));
afterAll(() => rmSync(path, { recursive: true }));
execFileSync("git", ["init", "--quiet", "--initial-branch=main", path]);
const head = writeHistory(join(path, ".git"), largeOnesFixed);

it("shows by size how many changes needed a fix", async () => {
  expect(historySection(await riskIn({ path, head }))).toMatchInlineSnapshot(`
    "Review risk, from the history

      added lines of code  changes  needed a fix within 180 days
      1                        102    0%
      2 to 9                    63    8%
      10 to 20                  84    8%
      21 to 30                  78    6%
      31 to 40                  77  100%

    Of the newest 202 changes up to 2022-05-24, 47 needed a fix. Size ranked such a change above one that needed none 93% of the time (AUC 0.93; chance is 0.50)."
  `);
});

it("has no model of a partial clone, and fetches nothing into it", async () => {
  const partial = join(path, "partial");
  execFileSync("git", ["-C", path, "config", "uploadpack.allowFilter", "true"]);
  execFileSync("git", ["clone", "--quiet", "--filter=blob:none", `file://${path}`, partial]);
  const objects = () => execFileSync("git", ["-C", partial, "count-objects", "-v"]).toString();
  const before = objects();
  expect(historySection(await riskIn({ path: partial, head }))).toContain("could not be read");
  expect(objects()).toBe(before);
});
