// Gives solvers, examiners and voters the application in a browser.
import type { Review } from "../../../core/election/election.ts";
import { isSmallFix, usesProgram } from "../../../core/prompts/examine.ts";
import type { AgentAssignment, UnitContext } from "../../../engine/agents/assignment.ts";
import type { ExaminedWork } from "../../../engine/agents/examining/examined-work.ts";
import { openProber } from "../../../engine/agents/examining/probe-tool.ts";
import { sceneSections } from "../prompts.ts";
import { applicationOf, showsPictures } from "../run.ts";

/** @param pictured the scene that took the pictures of the patch that is being revised. */
export function pageOf({ run, unit }: UnitContext, pictured?: string): ExaminedWork["page"] {
  const application = applicationOf(run);
  if (!application) return undefined;
  const sceneOf = ({ versions }: Review) => versions[0]?.examination?.pictured ?? pictured;
  // The first who may be the last to change the patch takes them, and later agents keep them true.
  const mayBeLast = (review: Review) =>
    usesProgram(review) || (review.purpose === "compare" && isSmallFix(review));
  const owesPictures = (review: Review): boolean =>
    showsPictures(run) && (!!sceneOf(review) || (!!unit.changesPage && mayBeLast(review)));
  return {
    owesPictures,
    sections: (review, mayPicture = true) =>
      sceneSections(
        application,
        mayPicture && mayBeLast(review) ? "voter" : "examiner",
        mayPicture && owesPictures(review) && (sceneOf(review) ?? true),
      ),
  };
}

/** Nothing that a solver sees in its scenes is evidence. */
export function withScenes(solver: AgentAssignment, context: UnitContext): AgentAssignment {
  const { run, tree: today, sandbox, onStep } = context;
  const application = applicationOf(run);
  if (!application || !sandbox || solver.task.role !== "code" || solver.opening) return solver;
  const terms = { today, paths: [], isCallable: true, sandboxFor: () => sandbox, onStep };
  const prober = openProber({ ...terms, hasScenes: true });
  const { asked, draft, tools } = solver;
  const scene = (script: string) =>
    prober.scene(script, [{ name: "yours", tree: draft?.tree() ?? today, isOwn: true }]);
  return {
    ...solver,
    asked: { ...asked, sections: [...asked.sections, ...sceneSections(application, "solver")] },
    tools: { ...tools, scene },
  };
}
