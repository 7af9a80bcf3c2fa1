// What a pull request says and shows of an application.
import { expect, it } from "vitest";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { withUnit } from "../../../src/core/run/unit/plan.ts";
import { pictureBlocks } from "../../../src/features/application/report.ts";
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
  expect([run.merged, run.findings?.search]).toEqual([1, undefined]);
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
