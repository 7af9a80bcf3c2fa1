// The Action in faulty worlds: no promise is broken, and each check notices the bug planted for it.
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { expect, it } from "vitest";
import { actionCampaign } from "../../../lab/simulate/action/campaign.ts";
import { actionBugs } from "../../../lab/simulate/action/scene.ts";
import { simulateAction } from "../../../lab/simulate/action/world.ts";

const faults = [
  "answers lost",
  "api answer lost",
  "event doubled",
  "event dropped",
  "event late",
  "follow-up",
  "job busy",
  "job cancelled",
  "job continued",
  "job frozen",
  "job killed",
  "job killed before an answer",
  "job replaced",
  "jobs overlapped",
  "outage",
  "pending job replaced",
  "person pushed",
  "person reworded",
  "person ticked",
  "reply bought again",
  "save failed",
  "save's answer lost",
  "schedule",
  "series pushed",
  "stranger ticked",
  "wording corrected",
];

it("meets every kind of fault and breaks no promise", async () => {
  const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
  // These have shown faults before, around a cancelled job, a lost reply and a lagging history.
  seeds.push(163, 196, 211, 294, 1843, 1922);
  // A job is killed just as its run ends, while early solutions are saved.
  seeds.push(921_777);
  // A person's commit is the head with which the final pull request becomes ready.
  seeds.push(921_524);
  // CI runs only at the end, and fails on a file of a child run.
  seeds.push(931_296);
  // A check that is not demanded fails on a child run's pull request.
  seeds.push(960_075);
  // A request comes while a gate waits for the journal, and another after a person's merge.
  seeds.push(961_021, 961_498);
  // A poll overtakes the reading of a failed check.
  seeds.push(981_060);
  // A request comes while a description is being written, and another while a merge is on its way.
  seeds.push(981_442, 981_776);
  // An issue is stopped, dropped or closed while others are built on it.
  seeds.push(62, 77, 126, 142, 270, 366);
  // A maintainer answers a decision that is no longer open.
  seeds.push(8_000_685);
  // An issue is closed, and then stopped with its parent.
  seeds.push(8_001_245);
  // A person merges just after a request, and the run learns of that only minutes later.
  seeds.push(11_300_365);
  const report = await actionCampaign(seeds, null, () => 0);
  expect(report.violations).toEqual([]);
  expect(Object.keys(report.faults)).toEqual(expect.arrayContaining(faults));
  expect(Object.values(report.reached)).not.toContain(0);
  expect(report.issues).toBeGreaterThan(seeds.length);
});

/** What each bug causes, and the seed from which to look for it. */
const planted: Readonly<Record<(typeof actionBugs)[number], readonly [RegExp, number]>> = {
  "no lease": [/^two jobs acted at once$/, 14],
  "no fence": [/^two jobs acted at once$/, 10],
  "save by force": [/^saved events of issue \d+ were overwritten$/, 7],
  "no save before a write": [/^a commit was written before its cause was saved$/, 1],
  "no save before a call": [/^a model was called before its cause was saved$/, 1],
  "rare saves": [/^a job lost more than 20 s of answers$/, 28],
  "rare reads": [/^a model was called more than 10 s after a stop$/, 14],
  "no permission check": [/took effect without permission$/, 1],
  "no successor": [/was lost or never ended$/, 1669],
  "never idle": [/^a job kept running with nothing to do$/, 1],
  "no saved conversations": [/^a reply that should have been saved was bought again: /, 14],
};

it.each(actionBugs)("shows the planted bug: %s", async (bug) => {
  const [shows, from] = planted[bug];
  let found: string | undefined;
  for (let seed = from; seed < from + 200 && found === undefined; seed += 1) {
    found = (await simulateAction(seed, bug)).violations.find((what) => shows.test(what));
  }
  expect(found).toMatch(shows);
});

it("shows a stranger's tick that takes effect", async () => {
  const { violations } = await actionCampaign([3, 11, 19], "no permission check", () => 0);
  expect(JSON.stringify(violations)).toContain("a tick took effect without permission");
});

it("replays a seed from the command line with the same result", async () => {
  const bin = resolve(import.meta.dirname, "../../../bin/quorum.js");
  const args = ["simulate", "--action", "--seed", "1", "--bug", "never idle", "--json"];
  const { stdout, status } = spawnSync(process.execPath, [bin, ...args], { encoding: "utf8" });
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toEqual(await simulateAction(1, "never idle"));
});
