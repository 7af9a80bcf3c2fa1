// Routes of sub-issues, which have at most one parent each, and of dependencies between issues.
import { z } from "zod";
import { reads, writes } from "../access.ts";
import { presentIssue } from "../present/issue.ts";
import { notFound, unprocessable } from "../refusal.ts";
import { answer, issueIn, page, reading, writing, type Route } from "../route.ts";
import type { Issue, Repository } from "../store.ts";
import type { World } from "../world.ts";

const path = "/repos/{owner}/{repo}/issues/{issue_number}/sub_issues";
const blockers = "/repos/{owner}/{repo}/issues/{issue_number}/dependencies/blocked_by";

const byId = (repository: Repository, id: number) =>
  [...repository.issues.values()].find((one) => one.id === id && one.pull === null);

const homeOf = ({ store }: World, id: number) =>
  [...store.repositories.values()].find((one) => byId(one, id));

const subIssuesMax = 100;

const subIssuesOf = (repository: Repository, parent: Issue) =>
  [...repository.issues.values()].filter((one) => one.parent === parent);

/**
 * Refuses a request while another for the same parent is being handled. GitHub gives each link the
 * next place in the parent's list, and two at once get the same.
 */
function oneAtATime(route: Route): Route {
  const busy = new Set<string>();
  return {
    ...route,
    async handle(request) {
      const parent = request.world.url + request.path;
      if (busy.has(parent)) throw unprocessable("Priority has already been taken");
      busy.add(parent);
      return await route.handle(request).finally(() => busy.delete(parent));
    },
  };
}

/** Source: GitHub docs, "REST API endpoints for sub-issues" and "… for issue dependencies". */
export const subIssuesRoutes: readonly Route[] = [
  reading(path, reads("issues"), (request) => {
    const { world, repository, params } = request;
    const { items, headers } = page(request, subIssuesOf(repository, issueIn(repository, params)));
    return { status: 200, body: items.map((one) => presentIssue(world, repository, one)), headers };
  }),
  oneAtATime(
    writing(
      `POST ${path}`,
      writes("issues", "triage"),
      z.object({ sub_issue_id: z.number().int(), replace_parent: z.boolean().default(false) }),
      (doing) => {
        const { world, repository, params, input } = doing;
        const parent = issueIn(repository, params);
        const child = byId(repository, input.sub_issue_id);
        if (child === undefined) throw notFound();
        if (child === parent) throw unprocessable("An issue cannot be a sub-issue of itself");
        if (child.parent !== null && !input.replace_parent) {
          throw unprocessable("Sub issue may only have one parent");
        }
        if (child.parent !== parent && subIssuesOf(repository, parent).length >= subIssuesMax) {
          throw unprocessable(`Parent cannot have more than ${subIssuesMax} sub-issues`);
        }
        child.parent = parent;
        return answer(presentIssue(world, repository, parent), 201);
      },
    ),
  ),
  reading(blockers, reads("issues"), (request) => {
    const { world, repository, params } = request;
    const { items, headers } = page(request, issueIn(repository, params).blockedBy ?? []);
    const body = items.map((one) => presentIssue(world, homeOf(world, one.id) ?? repository, one));
    return { status: 200, body, headers };
  }),
  writing(`DELETE ${blockers}/{issue_id}`, writes("issues", "triage"), z.unknown(), (doing) => {
    const { world, repository, params } = doing;
    const issue = issueIn(repository, params);
    issue.blockedBy = (issue.blockedBy ?? []).filter(({ id }) => `${id}` !== params["issue_id"]);
    return answer(presentIssue(world, repository, issue));
  }),
  writing(
    `POST ${blockers}`,
    writes("issues", "triage"),
    z.object({ issue_id: z.number().int() }),
    ({ world, repository, params, input }) => {
      const issue = issueIn(repository, params);
      const blocker = byId(homeOf(world, input.issue_id) ?? repository, input.issue_id);
      if (blocker === undefined) throw notFound();
      // Assumed: the documentation lists 422 without its causes.
      if (blocker === issue || issue.blockedBy?.includes(blocker)) {
        throw unprocessable("Target issue has already been taken");
      }
      issue.blockedBy = [...(issue.blockedBy ?? []), blocker];
      return answer(presentIssue(world, repository, issue), 201);
    },
  ),
];
