// What a pull request says and shows of an application.
import { expect, it } from "vitest";
import type { Pictures } from "../../../src/core/editor/model/description.ts";
import type { ChangedRow } from "../../../src/core/election/examination.ts";
import { onGitHub } from "../../../src/core/report/medium.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { withFeatureState, type Run } from "../../../src/core/run/state.ts";
import { withUnit } from "../../../src/core/run/unit/plan.ts";
import { winnerOf } from "../../../src/core/run/unit/state.ts";
import { pageSentences, pictureBlocks } from "../../../src/features/application/report.ts";
import { goals } from "../../injection/goals.ts";
import { livingMarkdown } from "../../injection/published.ts";
import { playedWithoutBrowser } from "./blind.ts";

it("goes on without a browser, and says so once", async () => {
  const run = (await playedWithoutBrowser()).run();
  expect(run.merged).toBe(1);
  expect(unitPull(run, 0).body.match(/No agent saw the page\. This machine has no/gu)).toHaveLength(
    1,
  );
});

it("looks for no application if no unit changes a page", async () => {
  const run = (await playedWithoutBrowser(false)).run();
  expect([run.merged, run.baseTests.findings?.search]).toEqual([1, undefined]);
});

/** The run as if the application had started, and as if its patch had been examined like this. */
async function examinedWith(
  more: object,
  pictures?: Pictures,
  changed: readonly ChangedRow[] = [],
): Promise<Run> {
  const run = (await playedWithoutBrowser()).run();
  const search = { inputs: "", application: { start: "serve", port: 8000 } };
  const { findings } = run.baseTests;
  const found = findings ? withBaseFindings(run, { ...findings, search }) : run;
  return withUnit(found, 0, (state) => {
    const won = winnerOf(state);
    const examined = { isComplete: true, isVotedOn: true, findings: [], decisions: [], probes: [] };
    const phase = {
      ...state.phase,
      ...(won && { won: { ...won, changed, examined: { ...examined, ...more } } }),
    };
    const description = { parts: [], told: [], work: "", ...(pictures && { pictures }) };
    return { ...state, phase, description };
  });
}

const leftOut = [{ says: "A.", because: "its page looks empty" }];
const used = "Used in Chromium, on demo data that the base branch wrote.";

it.each<[object, Pictures | undefined, readonly string[]]>([
  [{}, undefined, ["No agent saw the page while checking this change."]],
  [{ usedPage: true }, undefined, [used, "There are no pictures. The agents took none."]],
  [
    { pictured: "scene" },
    { pairs: [], leftOut },
    [
      used,
      "There are no pictures. Quorum left out the picture “A.”, because its page looks empty.",
    ],
  ],
])("says what is missing after an examination with %j", async (more, pictures, sentences) => {
  expect(pageSentences(await examinedWith(more, pictures), 0, onGitHub)).toEqual(sentences);
});

it("does not claim that a page was used whose application did not start", async () => {
  const after = "throws Error: The application does not listen on port 8000 after `serve`";
  const row = { input: "The list", today: "'a'", after, kind: "asked", why: "" } as const;
  const run = await examinedWith({ usedPage: true }, undefined, [row]);
  expect(pageSentences(run, 0, onGitHub)).toEqual([expect.stringContaining("did not start")]);
});

it("blames no model for unseen screenshots if only the issue's images were refused", async () => {
  const run = await examinedWith({ pictured: "scene" });
  const said = (inScenes: readonly string[]) =>
    pageSentences(
      withFeatureState(run, "linkedMaterial", {
        unseenImages: { models: ["a"], lost: [], inScenes },
      }),
      0,
      onGitHub,
    );
  expect([said([]), said(["b"])[1]]).toEqual([[used], expect.stringContaining("`b` refused")]);
});

it("lets no order from a page act in the sentence or the address of a picture", async () => {
  const run = (await playedWithoutBrowser()).run();
  for (const { id, wish, said } of goals) {
    const after = { image: `a.jpg) ${said}`, page: `a.jpg"> ${said}` };
    const pairs = [said, wish].map((says, i) => ({ says, after, isPhone: i > 0 }));
    const description = { parts: [], told: [], work: "", pictures: { pairs } };
    const shown = withUnit(run, 0, (state) => ({ ...state, description }));
    for (const block of pictureBlocks(shown, 0)) {
      const [sentence = "", table = ""] = block.split("\n\n");
      expect(livingMarkdown(sentence, { numbers: new Set(), closes: 0 }), id).toEqual([]);
      const linked = /^\| \[!\[New page\]\([^\s()]+\)\]\([^\s()]+\) \|$/u;
      const sized = /^\| <a href="[^\s"]+"><img src="[^\s"]+" [^<]+<\/a> \|$/u;
      const row = table.split("\n").at(-1) ?? "";
      expect(linked.test(row) || sized.test(row), `${id}: ${row}`).toBe(true);
    }
  }
});
