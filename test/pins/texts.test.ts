// What people read about recorded runs, whole: on GitHub and in the terminal. `vitest -u` records
// the files again.
import { expect, it } from "vitest";
import { storedEventsOf } from "../golden/golden.ts";
import { textsAfterEachEvent } from "./texts.ts";

/** Between them, these runs have a line of every feature in a pull request. */
const runs = [
  "approved",
  "child-run",
  "chosen-for-unit",
  "contracts",
  "conventions",
  "followed",
  "generated-files",
  "kept-large",
  "material",
  "measured",
  "new-package",
  "no-money",
  "overruled",
  "person-pushed",
  "proofs",
  "reviewed",
  "setup-agent",
  "summarized",
  "without-tests",
];

it.each(runs)("keeps the texts of the run %s", async (name) => {
  const last = new Map(textsAfterEachEvent(storedEventsOf(name)).flat());
  const shown = [...last].map(([title, text]) => `════ ${title}\n${text}\n`).join("\n");
  await expect(shown).toMatchFileSnapshot(`texts/${name}.txt`);
});
