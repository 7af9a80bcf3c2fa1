// The campaign notices: worlds hold without a bug, and each planted one shows what it breaks.
import { describe, expect, it } from "vitest";
import { bugs, type Bug } from "../../../lab/simulate/repository.ts";
import { simulateWorld } from "../../../lab/simulate/world.ts";

interface Planted {
  readonly bug: Bug;
  /** A world in which it shows. `quorum simulate --seeds 400 --bug NAME` finds another. */
  readonly seed: number;
  /** The violation that it causes. */
  readonly shows: RegExp;
  /** What follows from that in some worlds; nothing else is wrong. */
  readonly follows: RegExp;
}

const nothing = /^$/;

const planted: readonly Planted[] = [
  {
    bug: "comment without a look",
    seed: 1,
    shows: /^\d+ comments <!-- quorum:status 1\/7-\w+ $/,
    follows: nothing,
  },
  {
    bug: "issue without a look",
    seed: 329,
    shows: /^\d+ issues <!-- quorum:child 1\/7-\w+ u\d $/,
    follows: /^the run of issue 5\d\d was lost or never ended$/,
  },
  {
    bug: "no quiet time",
    seed: 11,
    shows: /^2 comments <!-- quorum:status|^2 pull requests quorum|was lost or never ended$/,
    follows: /^issue 7 u\d was merged \d+ times$|^it ended as .*(?:units|blocked)|quorum:ask /,
  },
  {
    bug: "flush does nothing",
    seed: 6,
    shows: /was lost or never ended$/,
    // A run that has forgotten its merges writes their files again, and such edits do not apply.
    follows: /^it ended as |halted without delivering/,
  },
  {
    bug: "no sweep",
    seed: 1,
    shows: /^the run of issue 7 was lost or never ended$/,
    follows: /^it ended as .*units/,
  },
  {
    bug: "deaf to a missed bar",
    seed: 32,
    shows: /^the final pull request misses its bar, and nobody let it pass$/,
    follows: nothing,
  },
  {
    bug: "checks of an older head",
    seed: 2,
    shows: /^#\d+ merged without green CI$/,
    follows: nothing,
  },
  {
    bug: "a run for each delivery",
    seed: 13,
    shows: /^issue 7 has 2 (lines|branches)$/,
    follows: /(two|2) final pull requests|^the run of issue 7 was lost or never ended$/,
  },
  {
    bug: "merge without expected head",
    seed: 401,
    shows: /^#\d+ merged a commit without a pass$/,
    follows: /^#\d+ merged (without green CI|an unverified tree)$|^follow-up: #\d+ merged a commit/,
  },
  {
    bug: "push by force",
    seed: 9,
    shows: /^a person's commit on quorum\/\S+ was overwritten$/,
    follows: /^a person's .* was dropped$/,
  },
  {
    bug: "no saved conversations",
    seed: 4,
    shows: /^\d+ calls of 1\/\S+ sample\S+ were bought again$/,
    follows: nothing,
  },
  {
    bug: "every approval is new",
    seed: 32,
    shows: /^#\d+ (passed the gate|was merged) while the request .* was unmet$/,
    follows: nothing,
  },
];

describe("a faulty world", () => {
  it("is the same again for the same seed", async () => {
    expect(await simulateWorld(7, null)).toEqual(await simulateWorld(7, null));
  });

  it.each(planted)("shows the planted bug: $bug", async (one) => {
    const { bug, seed, shows, follows } = one;
    const world = await simulateWorld(seed, bug);
    expect(world.violations).toContainEqual(expect.stringMatching(shows));
    const other = world.violations.filter((what) => !shows.test(what) && !follows.test(what));
    expect(other).toEqual([]);
    expect((await simulateWorld(seed, null)).violations).toEqual([]);
  });

  it("shows every bug that can be planted", () => {
    expect(planted.map(({ bug }) => bug).toSorted()).toEqual(bugs.toSorted());
  });
});
