// Every route of the forge, the most literal first so that `{path}` takes only what is left.
import type { Route } from "../route.ts";
import { actionsRoutes } from "./actions.ts";
import { activityRoutes } from "./activity.ts";
import { advisoryRoutes } from "./advisories.ts";
import { appRoutes } from "./apps.ts";
import { checksRoutes } from "./checks.ts";
import { dispatchRoutes } from "./dispatches.ts";
import { gitRoutes } from "./git.ts";
import { graphqlRoutes } from "./graphql.ts";
import { issuesRoutes } from "./issues.ts";
import { manifestRoutes } from "./manifests.ts";
import { pullsRoutes } from "./pulls.ts";
import { rateRoutes } from "./rate.ts";
import { reactionRoutes } from "./reactions.ts";
import { refRoutes } from "./refs.ts";
import { repositoryRoutes } from "./repositories.ts";
import { reviewCommentRoutes } from "./review-comments.ts";
import { rulesRoutes } from "./rules.ts";
import { stackRoutes } from "./stacks.ts";
import { subIssuesRoutes } from "./sub-issues.ts";
import { userAccessRoutes } from "./user-access.ts";

const literals = (route: Route): number =>
  route.path.split("/").filter((part) => part !== "" && !part.startsWith("{")).length;

export const routes: readonly Route[] = [
  ...appRoutes,
  ...manifestRoutes,
  ...userAccessRoutes,
  ...rateRoutes,
  ...advisoryRoutes,
  ...repositoryRoutes,
  ...rulesRoutes,
  ...gitRoutes,
  ...refRoutes,
  ...issuesRoutes,
  ...reactionRoutes,
  ...activityRoutes,
  ...dispatchRoutes,
  ...subIssuesRoutes,
  ...pullsRoutes,
  ...stackRoutes,
  ...reviewCommentRoutes,
  ...checksRoutes,
  ...actionsRoutes,
  ...graphqlRoutes,
].toSorted((a, b) => literals(b) - literals(a));
