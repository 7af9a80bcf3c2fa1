// Which pull requests are drafts. GitHub asks code owners to review every one that is not.
import { isOwnBranch } from "../names.ts";
import type { Run } from "../state.ts";
import { conclusionOf, verdictOf } from "./verdict.ts";

/** Pull requests into Quorum's own branches are not for people, unless CI would skip a draft. */
export const draftsInto = ({ started }: Run, base: string): boolean =>
  isOwnBranch(base) && started.ciSkipsDrafts === false;

export const isDraft = (run: Run, i: number): boolean =>
  draftsInto(run, run.branch.name) && conclusionOf(verdictOf(run, i)) !== "action_required";
