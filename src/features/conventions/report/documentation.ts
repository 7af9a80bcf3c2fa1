// The documentation that came with a change, for its pull request.
import type { DocPart } from "../../../core/election/election.ts";
import type { Run } from "../../../core/run/state.ts";
import { shownBy } from "./boxes.ts";
import { many } from "../../../core/report/numbers.ts";

const names: Readonly<Record<DocPart, string>> = {
  changelog: "changelog entry",
  comments: "doc comments",
  readme: "README",
};

/** Bullets for unit `i`, or for the whole run; none where there is nothing to say. */
export function documentationLines(run: Run, i?: number): readonly string[] {
  const { docs } = shownBy(run, i);
  const parts = (of: "brought" | "lacks"): string =>
    [...new Set(docs.flatMap((one) => one[of]))].map((part) => names[part]).join(", ");
  const sum = (of: "ran" | "unrun"): number => docs.reduce((all, one) => all + one[of], 0);
  const [ran, unrun] = [sum("ran"), sum("unrun")];
  const rest = unrun > 0 ? `; ${unrun} could not be run` : "";
  return [
    parts("brought") && `- Documentation: ${parts("brought")}.`,
    parts("lacks") && `- **Missing**, although this repository usually has it: ${parts("lacks")}.`,
    ran + unrun > 0 ? `- ${many(ran, "example")} in the documentation ran${rest}.` : "",
  ].filter((line) => line !== "");
}
