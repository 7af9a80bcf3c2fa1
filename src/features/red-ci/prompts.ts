// The question for the reader of checks, and its answer.
import type { UnreadChecks } from "../../core/ci/ci-passed-or-failed.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { cures, unreadCure, type Diagnosis } from "./model/diagnosis.ts";

const prompts = openPrompts("src/features/red-ci/prompts.yaml");

/** @param mayDropBoxes only the boxes of decisions are empty. */
export const checksQuestion = (
  { checks }: UnreadChecks,
  sections: readonly Section[],
  mayDropBoxes: boolean,
): AgentQuestion => ({
  task: prompts("task"),
  form: [prompts("form"), ...(mayDropBoxes ? [prompts("boxes")] : [])].join("\n"),
  sections: [...sections, ["checks", checks.map(({ name }, i) => `${i + 1}: ${name}`).join("\n")]],
});

const verdict = new RegExp(String.raw`^\W{0,3}(\d+)\W{1,4}(${cures.join("|")})\b\W*(.*)`, "iu");

/** Null unless each check has its line. */
export function parseDiagnoses(body: string, { checks }: UnreadChecks): Diagnosis[] | null {
  const blocks = body.split(/^(?=\W{0,3}\d+\W)/mu);
  const all = checks.flatMap(({ name, of, hasFailed }, i): Diagnosis[] => {
    const block = blocks.find((one) => verdict.exec(one)?.[1] === String(i + 1)) ?? "";
    const [, , word = "", step = ""] = verdict.exec(block) ?? [];
    const said = cures.find((one) => one === word.toLowerCase());
    if (!said) return [];
    // Time cures no failure, and neither an edit nor a second try cures a check that still runs.
    const fits = hasFailed
      ? said !== "time"
      : ["commit message", "wording", "person"].includes(said);
    const cure = fits ? said : unreadCure(hasFailed);
    const wording = cure === "wording" && wordingIn(block);
    return [{ of, check: name, cure, step: clipText(step.trim(), 300), ...wording }];
  });
  return all.length === checks.length ? all : null;
}

function wordingIn(block: string): Pick<Diagnosis, "title" | "sections" | "dropsBoxes"> {
  const title = /^title: *(\S.*)/imu.exec(block)?.[1];
  const sections = [...block.matchAll(/^section:[ #]*([^|\n]*)\| *(\S.*)/gimu)].map(
    ([, heading = "", text = ""]) => ({ heading: heading.trim(), text }),
  );
  const dropsBoxes = /^boxes: *remove/imu.test(block);
  return { ...(title && { title }), sections, ...(dropsBoxes && { dropsBoxes }) };
}
