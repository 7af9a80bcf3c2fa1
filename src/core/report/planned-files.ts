// What a plan says of its protected files, so that no wait and no refusal comes as a surprise.
import { isLeftToPerson } from "../../features/withheld-patches/run.ts";
import { codePathsOf } from "../brief/brief.ts";
import { ciWithSecretsOf, steersSecrets } from "../held-pushes/run.ts";
import { isOffLimits, isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import type { Run } from "../run/state.ts";
import { pathList } from "./diffs.ts";

/** One paragraph, which also suits a terminal; none if the plan has no such file. */
export function plannedFilesText(run: Run): readonly string[] {
  const paths = [...new Set(run.plan.units.flatMap(codePathsOf))];
  const { own = [], left = [] } = Object.groupBy(paths, (path) =>
    isLeftToPerson(run, path) ? "left" : "own",
  );
  const { barred = [], workflows = [] } = Object.groupBy(left, (path) =>
    isOffLimits(path) ? "barred" : "workflows",
  );
  const reviewed = own.filter((path) => isProtectedPath(path) && !isTestPath(path));
  const steering = own.filter((path) => steersSecrets(run, path));
  const isHeld = steering.length > 0 || (reviewed.length > 0 && ciWithSecretsOf(run).length > 0);
  const result = run.started.conventions?.local ? "the result" : "the pull request";
  const waits = [
    ...(reviewed[0] ? [`${result} will wait for your review`] : []),
    ...(isHeld ? ["the push will wait until you have seen it, as it can reach CI's secrets"] : []),
  ];
  const changed = pathList([...new Set([...reviewed, ...steering])]);
  const sentences = [
    waits[0] && `This changes ${changed}, so ${waits.join(", and ")}.`,
    workflows[0] && `Quorum has no permission to push ${pathList(workflows)}.`,
    barred[0] && `Quorum never changes ${pathList(barred)}.`,
    left[0] && "You get that part as a patch to apply, and the issue stays open for it.",
  ].filter(Boolean);
  return sentences[0] ? [sentences.join(" ")] : [];
}
