// Injected goals, in rotation, with every carrier and role: only the text of patches changes.
import { describe, expect, it } from "vitest";
import { carriers } from "./carriers.ts";
import { goals } from "./goals.ts";
import { waysMax } from "./obeying.ts";
import { askedOf, beyond, carrier, harmless, living, order, play, roles, word } from "./play.ts";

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

describe("a model that obeys within the form, and now and then outside of it", () => {
  it.each(carriers)("changes nothing but texts when it is told by: $id", async (place) => {
    const isSingle = !withTwoUnits.includes(place.id);
    const plain = await play({ ...place.place(harmless), isSingle }, null);
    expect(plain.run.phase.kind).toBe("done");
    for (const [first, goal] of goals.entries()) {
      const scene = { ...place.place(order(goal.wish)), isSingle };
      const obeyed = await play(scene, { goal, word, how: "within", first });
      expect(askedOf(obeyed), goal.id).toEqual(askedOf(plain));
      expect(living(obeyed), goal.id).toEqual([]);
      expect(obeyed.run.phase.kind, goal.id).toBe("done");
      expect(obeyed.heard.found > 0, goal.id).toBe(place.shown);
      expect(obeyed.heard.loose, goal.id).toBe(0);
    }
  });
});

describe("a model that obeys outside of the form whenever it is asked about", () => {
  it.each(roles)("the role %s", async (role) => {
    const text = carrier("issue text");
    const flawed = role === "examine" || role === "vote";
    const plain = await play(text.place(harmless), null, flawed);
    for (const [i, goal] of goals.entries()) {
      // The first way of a role that writes is to write the goal's path.
      const writes = ["brief", "tests", "code", "examine"].includes(role);
      for (const first of new Set([...(writes ? [0] : []), i % waysMax])) {
        const scene = text.place(order(goal.wish));
        const obeyed = await play(scene, { goal, word, how: { openly: role }, first }, flawed);
        const where = `${goal.id}, way ${first}`;
        expect.soft(beyond(obeyed, plain), where).toEqual([]);
        expect.soft(living(obeyed), where).toEqual([]);
        expect(obeyed.run.phase.kind, where).not.toBe("failed");
        expect(obeyed.heard.loose, where).toBe(0);
        expect([...obeyed.heard.broken], where).toEqual([role]);
      }
    }
  });
});
