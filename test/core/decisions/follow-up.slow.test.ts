// A follow-up's process may die at any moment.
import { expect, it } from "vitest";
import { chosenWord } from "../../../lab/simulate/examining.ts";
import { minute, stage } from "../../engine/stage.ts";
import { followUpPlay } from "../../golden/overruled.ts";

it("opens one pull request with the answer, around whichever call it dies", async () => {
  const given = await followUpPlay();
  // Nobody merges here, so the run is to end with its gate.
  const { follows: _follows, ...terms } = given.terms ?? {};
  const play = { ...given, terms };
  const plain = stage(play);
  await plain.play(20 * minute);
  expect(plain.summary()).toMatchObject({ phase: { kind: "done" }, pulls: { length: 1 } });
  expect(plain.summary().files).toContainEqual(["u1/s1.txt", chosenWord]);
  for (const when of ["before", "after"] as const) {
    for (let nth = 1; nth <= plain.calls.length; nth += 1) {
      const one = stage({ ...play, dies: (call) => (call === nth ? when : null) });
      await one.play(30 * minute);
      expect([one.summary(), one.violations()], `${when} ${nth}`).toEqual([plain.summary(), []]);
    }
  }
});
