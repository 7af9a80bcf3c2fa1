// A seed that shows a violation replays alone: from the code, and from the command line.
import { beforeAll, describe, expect, it } from "vitest";
import { campaign } from "../../../lab/simulate/campaign.ts";
import { simulateWorld } from "../../../lab/simulate/world.ts";
import { inProcess } from "../../cli/in-process.ts";
import { quorum } from "../../cli/quorum.ts";

const bug = "comment without a look";
const simulate = (...args: readonly string[]) => inProcess(["simulate", ...args]);

describe("a failing seed", () => {
  // The worlds around it are small, and their runs end.
  let seed = 108;
  beforeAll(async () => {
    do seed += 1;
    while (seed < 200 && (await simulateWorld(seed, bug)).violations.length === 0);
  });

  it("shows the same violations alone as among others", async () => {
    const { violations } = await campaign([seed + 1, seed, seed + 2], bug, () => 0);
    const among = violations.filter((v) => v.seed === seed).map((v) => v.what);
    expect(among).not.toEqual([]);
    expect((await simulateWorld(seed, bug)).violations).toEqual(among);
  });

  it("is named by the command line, which replays it with exit code 1", async () => {
    const many = await simulate("--from", `${seed}`, "--seeds", "2", "--bug", bug, "--json");
    expect(many.code).toBe(1);
    expect(JSON.parse(many.out)).toMatchObject({ seeds: 2 });
    const again = `npm run quorum -- simulate --seed ${seed} --bug "${bug}"`;
    expect(many.err).toContain(`Replay one alone: ${again}`);
    // A process of its own shows that the result depends on nothing but the seed.
    const one = await quorum(["simulate", "--seed", `${seed}`, "--bug", bug, "--json"]);
    expect(one.code).toBe(1);
    expect(JSON.parse(one.out)).toEqual(await simulateWorld(seed, bug));
    const clean = await simulate("--seed", `${seed}`, "--json");
    expect(clean.code).toBe(0);
    expect(JSON.parse(clean.out)).toMatchObject({ seed, violations: [] });
  });

  it("cannot be asked for with a bug that there is not", async () => {
    const { code, err } = await simulate("--seed", "1", "--bug", "no quite time");
    expect(code).toBeGreaterThan(0);
    expect(err).toMatch(/^There is no bug "no quite time" to inject\. Did you mean/);
  });
});
