// A campaign tells what it has reached, and a large one fails if it has missed something.
import { afterEach, expect, it, vi } from "vitest";
import { coverageOf, sumCoverage, type WorldCoverage } from "../../../lab/simulate/coverage.ts";
import { hub } from "../../../lab/simulate/hub.ts";
import { simulate } from "../../../lab/simulate/verb.ts";

afterEach(() => vi.restoreAllMocks());

const nothing = coverageOf(hub(0), []).reached;
const everything = Object.fromEntries(Object.keys(nothing).map((name) => [name, 1]));

/** The verb over a campaign in which every world reaches the same, and breaks no promise. */
async function simulateReaching(reached: WorldCoverage["reached"], seeds: number) {
  const [out, err] = (["log", "error"] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation(() => {}),
  );
  const many = async (numbers: readonly number[]) => ({
    violations: [],
    ...sumCoverage(numbers.map(() => ({ reached }))),
  });
  const kind = { command: "simulate", bugs: [], one: async () => ({ violations: [] }), many };
  const code = await simulate(kind, { seeds: `${seeds}` });
  return { code, report: JSON.parse(String(out?.mock.calls[0])) as object, err: err?.mock.calls };
}

it("passes a large campaign that reaches every situation", async () => {
  expect(await simulateReaching(everything, 200)).toMatchObject({
    code: 0,
    report: { reached: { "a person pushed": 200 }, unreached: [] },
  });
});

it.each(Object.keys(nothing))("fails a large campaign unless %s", async (name) => {
  expect(await simulateReaching({ ...everything, [name]: 0 }, 200)).toMatchObject({
    code: 1,
    report: { violations: [], unreached: [name] },
    err: [[expect.stringContaining(name)]],
  });
});

it("passes a small campaign, which may miss a situation by chance", async () => {
  expect(await simulateReaching(nothing, 199)).toMatchObject({ code: 0, err: [] });
});

it("counts a person's push from GitHub's history, but not one to the base branch", () => {
  const github = hub(0);
  const commit = github.commit(new Map(), [], "person");
  github.move("main", null, commit, 0, "person");
  github.move("quorum/7-a", null, commit, 0, "person");
  github.move("quorum/7-b", null, commit, 0, "quorum");
  expect(coverageOf(github, []).reached).toEqual({ ...nothing, "a person pushed": 1 });
});
