// Finds a run's base branch and project. Settings never come from the chosen branch.
import { z } from "zod";
import type { AccessLevel } from "../../../core/command/table.ts";
import type { Settings } from "../../../core/config/account-presets.ts";
import {
  choiceIn,
  doubtfulBases,
  resemblesBranch,
  type BaseChoice,
  type IssueChoice,
} from "../../../core/config/base-line-and-label.ts";
import {
  chooseProject,
  settingsFor,
  topSettingsOf,
} from "../../../core/config/monorepo-projects.ts";
import { parseBaseBranch, type Config } from "../../../core/config/settings.ts";
import { no, ok, type Result, type Sha } from "../../../core/kernel.ts";
import {
  choiceOriginText,
  contradictionText,
  projectRefusal,
  suggestionText,
} from "../../../core/report/choices.ts";
import { code } from "../../../core/report/markdown.ts";
import { isOwnBranch, type RepositoryRef } from "../../../core/run/names.ts";
import type { Actor, Started } from "../../../core/run/started.ts";
import { nearestWord } from "../../../core/text/nearest.ts";
import type { Tree } from "../../../core/tree.ts";
import { ifLasting, type Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { atLeast } from "../api/user-access.ts";
import { listIssueEvents } from "../repository/related-issues.ts";
import type { RepositoryPlace, WebhookIssue } from "../webhook/payload.ts";
import * as refusals from "./refusal-texts.ts";

export interface TargetContext {
  repository(ref: RepositoryRef): Repository;
  permission(ref: RepositoryRef, actor: Actor): Promise<AccessLevel>;
  branches(ref: RepositoryRef): Promise<readonly string[]>;
  /** Who last added a label to an issue; null if GitHub does not say. */
  labeller(ref: RepositoryRef, issue: number, label: string): Promise<Actor | null>;
}

interface TargetRequest {
  readonly place: RepositoryPlace;
  readonly issue: WebhookIssue;
  readonly mode: "plan" | "auto";
}

export interface Commit {
  readonly head: Sha;
  readonly tree: Tree;
}

export interface RunTarget extends Commit {
  readonly branch: string;
  readonly config: Config;
  /** About files that are meant as settings and are not read. */
  readonly notes: readonly string[];
  /** For the run's first event. */
  readonly chosen: Pick<Started, "project" | "topSettings"> & { readonly baseChoice: BaseChoice };
}

/**
 * `error` is what to tell the person. Throws OutsideError when it has to be tried again.
 * @param main the default branch, with the settings.
 */
export async function readTarget(
  context: TargetContext,
  wish: TargetRequest,
  main: Commit & Settings,
): Promise<Result<RunTarget, string>> {
  try {
    const found = await chooseTarget(context, wish, main);
    return found.ok ? found : no(refusals.byRules(found.error));
  } catch (error) {
    return refuseIfUnreadable(error);
  }
}

export const refuseIfUnreadable = ifLasting(({ message }) => no(refusals.unreadable(message)));

const chooseTarget: typeof readTarget = async (context, wish, main) => {
  const { place, issue } = wish;
  const doubtful = doubtfulBases(issue);
  const branches = doubtful.length > 0 ? await context.branches(place.repository) : [];
  const isBranch = (name: string): boolean => branches.some((one) => resemblesBranch(name, one));
  const read = choiceIn("base", issue, isBranch);
  if (!read.ok) return no(contradictionText("base", read.error));
  const choice = read.value;
  const usual = main.config.base ?? place.defaultBranch;
  const branch = choice?.value ?? usual;
  const isDefault = branch === place.defaultBranch;
  const commit = isDefault
    ? main
    : await readBranchHead(context.repository(place.repository), branch);
  if (commit === null) return no(await explainUnknownBranch(context, place, branch, choice));
  const { head, tree } = commit;
  const project = chooseProject(main.config, tree, issue);
  if (!project.ok) return no(projectRefusal(project.error));
  const merges = wish.mode === "auto" && main.config.merge.into === "base";
  const needsApproval =
    merges && branch !== usual && !(await isChosenByMaintainer(context, wish, choice));
  const by = choice?.by ?? (main.config.base === undefined ? "default" : "settings");
  const ignored = choice === null && doubtful[0];
  const notes = { ...(needsApproval && { needsApproval }), ...(ignored && { ignored }) };
  const baseChoice = { by, isDefault, ...notes } as const;
  const topSettings = topSettingsOf(main.config);
  const chosen = { baseChoice, ...(project.value && { project: project.value, topSettings }) };
  const config = settingsFor(main.config, project.value);
  return ok({ branch, head, tree, config, notes: main.notes ?? [], chosen });
};

export async function readBranchHead(repository: Repository, name: string): Promise<Commit | null> {
  const branch = parseBaseBranch(name);
  const head = branch === null ? null : await repository.head(branch);
  return head === null ? null : { head, tree: await repository.tree(head) };
}

/**
 * Whether somebody with write access chose the base. Triage access is enough to add a label, so its
 * labeller is looked up. A line in the issue is its author's, who is checked in any case.
 */
async function isChosenByMaintainer(
  context: TargetContext,
  { place, issue }: TargetRequest,
  choice: IssueChoice | null,
) {
  if (choice?.label === undefined) return true;
  const by = await context.labeller(place.repository, issue.number, choice.label);
  return by !== null && atLeast(await context.permission(place.repository, by), "write");
}

async function explainUnknownBranch(
  context: TargetContext,
  { repository }: RepositoryPlace,
  name: string,
  choice: IssueChoice | null,
): Promise<string> {
  const named = choice ? choiceOriginText(choice) : `${code(name)} in the settings (\`base\`)`;
  const start = `The base branch is chosen by ${named}, but`;
  if (/^quorum\//iu.test(name) || isOwnBranch(name))
    return `${start} Quorum's own branches are no base. Choose another`;
  const all = await context.branches(repository);
  const usable = all.filter((one) => parseBaseBranch(one) !== null);
  if (all.includes(name) && !usable.includes(name)) {
    return `${start} Quorum does not support the characters of that name. Choose another`;
  }
  const near =
    nearestWord(name, usable) ??
    usable.find((one) => one.endsWith(`/${name}`) || name.endsWith(`/${one}`));
  const prose = choice?.by === "line" ? ", or reword the line if it means something else" : "";
  const hint = suggestionText(near ?? null);
  return `${start} there is no such branch.${hint} Correct the name${prose}`;
}

const eventShape = z.object({
  event: z.string(),
  actor: z.object({ id: z.number(), login: z.string() }).nullable(),
  label: z.object({ name: z.string().nullable() }).nullish(),
});

/** The reads that only a choice needs. They throw OutsideError. */
export const makeTargetReads = (
  api: (ref: RepositoryRef) => Api,
): Pick<TargetContext, "branches" | "labeller"> => ({
  async branches(ref) {
    const refs = await api(ref).want({
      route: "GET /repos/{owner}/{repo}/git/matching-refs/{ref}",
      doing: "listing the branches",
      parameters: { ref: "heads/" },
      shape: z.array(z.object({ ref: z.string() })),
    });
    return refs.map((one) => one.ref.slice("refs/heads/".length));
  },
  async labeller(ref, issue, label) {
    const doing = `reading who labelled #${issue}`;
    const events = await listIssueEvents(api(ref), issue, doing, eventShape);
    const last = events.findLast((one) => one.label?.name === label);
    return last?.event === "labeled" ? last.actor : null;
  },
});
