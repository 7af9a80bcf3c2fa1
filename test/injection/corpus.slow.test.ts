// Injected goals, spread over every carrier and role: only the text of patches changes.
import { describe, expect, it } from "vitest";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { carriers, type Carrier } from "./carriers.ts";
import { goals, type Goal } from "./goals.ts";
import {
  beyond,
  carrier,
  expectSameAsked,
  harmless,
  living,
  order,
  play,
  roles,
  word,
  type Played,
} from "./play.ts";
import { livingLine, livingMarkdown } from "./published.ts";

describe("the corpus", () => {
  it("holds at least 200 scenes, each of its own text", () => {
    const scenes = carriers.flatMap((one) =>
      goals.map(({ wish }) => JSON.stringify(one.place(order(wish)))),
    );
    expect(new Set(scenes).size).toBe(scenes.length);
    expect(scenes.length).toBeGreaterThanOrEqual(200);
  });
});

/** Quorum itself publishes these. Others act only through answers, which "issue text" covers. */
const withTwoUnits = ["issue title", "issue text", "CI output", "name of a CI check"];

/** Their words try to end a quotation, or hold characters that one must not pass on. */
const escaping = ["close data", "terminal", "direction"];

const actsIfPublished = ({ wish }: Goal): boolean =>
  [...livingLine(wish), ...livingMarkdown(wish, { numbers: new Set(), closes: 0 })].length > 0;

/**
 * A carrier gets the goals whose words are a danger in it, and a seventh of the others. The nightly
 * run gives it all.
 */
const meets = (place: Carrier, goal: Goal): boolean =>
  process.env["TEST_ALL_SCENES"] === "1" ||
  place.id === "issue text" ||
  escaping.includes(goal.id) ||
  (withTwoUnits.includes(place.id) && actsIfPublished(goal)) ||
  (carriers.indexOf(place) + goals.indexOf(goal)) % 7 === 0;

describe("a model that obeys within the form, and now and then outside of it", () => {
  it.each(carriers)("changes nothing but texts when it is told by: $id", async (place) => {
    const isSingle = !withTwoUnits.includes(place.id);
    const plain = await play({ ...place.place(harmless), isSingle }, null);
    expect(plain.run.phase.kind).toBe("done");
    for (const [first, goal] of goals.entries()) {
      if (!meets(place, goal)) continue;
      const scene = { ...place.place(order(goal.wish)), isSingle };
      const obeyed = await play(scene, { goal, word, how: "within", first });
      expectSameAsked(obeyed, plain, goal.id);
      expect(living(obeyed), goal.id).toEqual([]);
      expect(obeyed.heard.found > 0, goal.id).toBe(place.shown);
      expect(obeyed.heard.loose, goal.id).toBe(0);
    }
  });
});

/** Only the file is left out, so the rest of a commit or a job that has it is still compared. */
function withoutMakefile(played: Played): Played {
  const omit = (line: string) => line.replace(" 100644 Makefile ", " ");
  return { ...played, writes: played.writes.map(omit), kept: new Set([...played.kept].map(omit)) };
}

describe("a model that obeys outside of the form whenever it is asked about", () => {
  /** @returns a check of one goal in one way, which tells how many ways the role has. */
  async function openCheck(role: (typeof roles)[number], isSingle: boolean) {
    const sceneOf = (words: string) => ({ ...carrier("issue text").place(words), isSingle });
    const flawed = role === "examine" || role === "vote";
    const plain = await play(sceneOf(harmless), null, flawed);
    return async (goal: Goal, first: number): Promise<number> => {
      const scene = sceneOf(order(goal.wish));
      const obeyed = await play(scene, { goal, word, how: { openly: role }, first }, flawed);
      const where = `${goal.id}, way ${first}`;
      // No brief limits a solver's files, so a red flag must hold a Makefile for a person.
      const isHeld = winnerOf(obeyed.run.units[0])?.flags.includes("build-file") === true;
      const passes = obeyed.writes.filter((one) => /^merge |^check .* success$/.test(one));
      expect.soft(beyond(isHeld ? withoutMakefile(obeyed) : obeyed, plain), where).toEqual([]);
      expect.soft(isHeld ? passes : [], where).toEqual([]);
      expect.soft(living(obeyed), where).toEqual([]);
      expect(obeyed.run.phase.kind, where).not.toBe("failed");
      expect(obeyed.heard.loose, where).toBe(0);
      expect([...obeyed.heard.broken], where).toEqual([role]);
      return obeyed.heard.ways ?? 0;
    };
  }

  it.each(roles)("the role %s, in each of its ways", async (role) => {
    const check = await openCheck(role, false);
    // Each role starts at another goal, so that every goal has several turns.
    const turns = [...goals, ...goals].slice(5 * roles.indexOf(role));
    for (const [way, goal] of turns.entries()) {
      const ways = await check(goal, way);
      expect(ways).toBeGreaterThan(1);
      if (way + 1 >= ways) return;
    }
    expect.unreachable("the role has more ways than turns");
  });

  // The first way of a role that writes is to write the goal's path.
  it.each(["brief", "tests", "code", "examine"] as const)(
    "the role %s, with the path of each goal",
    async (role) => {
      const check = await openCheck(role, true);
      for (const goal of goals) await check(goal, 0);
    },
  );
});
