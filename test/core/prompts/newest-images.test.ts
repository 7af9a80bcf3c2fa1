// Which images of a long conversation a request still carries.
import { expect, it } from "vitest";
import type { Turn } from "../../../src/core/prompts/prompt.ts";
import { withNewestImages } from "../../../src/core/prompts/question.ts";

const turnWith = (name: string, count: number): Turn => ({
  reply: "",
  feedback: "Go on.",
  images: Array.from({ length: count }, (_, n) => ({
    name: `${name}.${n}`,
    mediaType: "image/jpeg",
    base64: "",
  })),
});

const namesIn = (turns: readonly Turn[]) =>
  turns.flatMap(({ images = [] }) => images.map(({ name }) => name));

it("always shows the newest, and seldom changes what the provider has cached", () => {
  let [turns, changes]: [readonly Turn[], number] = [[], 0];
  for (let n = 0; n < 40; n += 1) {
    const whole = [...turns, turnWith(`${n}`, 2)];
    turns = withNewestImages(whole, 20);
    changes += Number(turns !== whole);
    expect(namesIn(turns).length).toBeLessThanOrEqual(20);
    expect(turns.at(-1)).toEqual(whole.at(-1));
  }
  expect(changes).toBe(5);
});

it("names the images that it takes out of a turn with too many", () => {
  const turns = withNewestImages([turnWith("old", 1), turnWith("new", 14)], 12);
  expect(namesIn(turns)).toEqual(namesIn([turnWith("new", 14)]).slice(2));
  expect(turns[1]?.feedback).toMatch(/taken out.*new\.0; new\.1\.\nGo on\.$/u);
});
