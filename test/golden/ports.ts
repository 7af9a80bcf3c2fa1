// Plays in which a port fails.
import { OutsideError } from "../../src/engine/ports.ts";
import type { Play } from "../engine/stage.ts";

export function githubIsDown(): Play {
  let left = 12;
  return {
    repository: (inner) => ({
      ...inner,
      async comment(...what) {
        left -= 1;
        if (left > 0) throw new OutsideError("simulated: 503", { outcome: "none" });
        return inner.comment(...what);
      },
    }),
  };
}

export const bug: Play = {
  model: (inner) => ({
    ...inner,
    costMax: () => {
      throw new Error("planted");
    },
  }),
};
