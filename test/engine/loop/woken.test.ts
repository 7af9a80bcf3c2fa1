// A run that is woken tries again what GitHub refused, even if the refusal was still on its way.
import { expect, it } from "vitest";
import { OutsideError } from "../../../src/engine/ports.ts";
import { minute, stage } from "../stage.ts";

async function triesWith(isWoken: boolean): Promise<number> {
  let tries = 0;
  const one = stage({
    repository: (inner) => ({
      ...inner,
      async comment() {
        await Promise.resolve();
        if ((tries += 1) === 1 && isWoken) one.engine().wake();
        throw new OutsideError("The app was removed.", { outcome: "none", lasting: true });
      },
    }),
  });
  await one.play(minute);
  return tries;
}

it("repeats a refused comment once for a wake that came during its request", async () => {
  expect(await triesWith(true)).toBe((await triesWith(false)) + 1);
});
