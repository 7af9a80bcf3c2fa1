// The pages of issues, pull requests and their checks.
import { markup, type Html } from "../../../src/adapters/dashboard/html.ts";
import { git } from "../git.ts";
import { notFound } from "../refusal.ts";
import type { CheckRun, Issue, Pull } from "../store.ts";
import type { Pages, View, Visit } from "./page.ts";
import { area, form, line, link, list, plain } from "./parts.ts";

const pathOf = ({ pull, number }: Issue): string => `/${pull ? "pull" : "issues"}/${number}`;
const stateOf = ({ pull, state }: Issue): string =>
  pull?.mergedAt ? "merged" : pull?.draft && state === "open" ? "draft" : state;

const isHeld = ({ repository }: Visit, { issue, headSha }: Pull): boolean =>
  issue.state === "open" &&
  [...repository.suites.values()].some(
    (suite) => suite.headSha === headSha && suite.workflow?.heldFor === issue.number,
  );

function issueOf({ repository, number }: Visit): Issue {
  const issue = repository.issues.get(number);
  if (issue === undefined) throw notFound();
  return issue;
}

function overview(visit: Visit): View {
  const { repository, home, draft } = visit;
  const rows = [...repository.issues.values()].map((one) => {
    const waits = one.pull && isHeld(visit, one.pull) ? ", workflows await approval" : "";
    const page = link(home + pathOf(one), `#${one.number} ${one.title}`);
    return markup`${page} (${stateOf(one)}${waits})`;
  });
  const fields = [line("title", "Title", draft.title), area("body", "Description", draft.body)];
  const body = markup`${list(rows)}
<h2>New issue</h2>
${form(`${home}/issues`, "Create", ...fields)}`;
  return { title: "Issues and pull requests", body };
}

async function thread(visit: Visit): Promise<View> {
  const issue = issueOf(visit);
  const at = visit.home + pathOf(issue);
  const labels = issue.labels.map((one) => one.name).join(", ") || "none";
  const body = markup`<p>State: ${stateOf(issue)}. Labels: ${labels}. Reload to see changes.</p>
${postsOf(visit, issue)}
${form(`${at}/labels`, "Add label", line("label", "Label"))}
${form(`${at}/comments`, "Comment", area("body", "Comment"))}
${issue.pull ? await mergeBox(visit, issue.pull) : []}`;
  return { title: `#${issue.number} ${issue.title}`, body };
}

/** The description, then comments and reviews in the order in which they were written. */
function postsOf({ repository, render }: Visit, issue: Issue): readonly Html[] {
  const comments = [...repository.comments.values()].filter((one) => one.issue === issue);
  const reviews = (issue.pull?.reviews ?? []).flatMap((review) => [
    ...(review.body || review.state !== "COMMENTED"
      ? [{ ...review, did: reviewVerbs[review.state] }]
      : []),
    ...(review.comments ?? []).map((one) => ({
      ...review,
      ...one,
      did: `commented on ${one.path}:${one.line}`,
    })),
  ]);
  return [...[issue, ...comments].map((one) => ({ ...one, did: "commented" })), ...reviews]
    .toSorted((a, b) => a.id - b.id)
    .map(
      ({ id, author, did, body }) => markup`<article id="issuecomment-${id}">
<header><strong>${author.user.login}</strong> ${did}</header>
${render(body ?? "")}</article>`,
    );
}

const reviewVerbs = {
  APPROVED: "approved",
  CHANGES_REQUESTED: "requested changes",
  COMMENTED: "reviewed",
  DISMISSED: "reviewed (dismissed)",
};

function latestChecks({ repository }: Visit, pull: Pull | null): readonly CheckRun[] {
  const all = [...repository.runs.values()].filter(({ suite }) => suite.headSha === pull?.headSha);
  return all.filter((one) => one === all.findLast(({ name }) => name === one.name));
}

const resultOf = (check: CheckRun): string => `${check.name}: ${check.conclusion ?? check.status}`;

function checksView({ render }: Visit, checks: readonly CheckRun[]): View {
  const shown = checks.map(
    (
      check,
    ) => markup`<article><header><strong>${resultOf(check)}</strong> ${check.output.title}</header>
${render(check.output.summary ?? "")}
${render(check.output.text ?? "")}</article>`,
  );
  return { title: "Checks", body: markup`${shown}` };
}

async function mergeBox(visit: Visit, pull: Pull): Promise<Html> {
  const { repository, forge } = visit;
  const at = visit.home + pathOf(pull.issue);
  const checks = latestChecks(visit, pull).map(
    (one) => markup`${link(`${visit.home}/runs/${one.id}`, resultOf(one))} ${one.output.title}`,
  );
  const commits = await git(repository.dir, ["log", `${pull.baseSha}..${pull.headSha}`]);
  const diff = await git(repository.dir, ["diff", `${pull.baseSha}...${pull.headSha}`]);
  return markup`<h2>Checks</h2>
${list(checks)}
${isHeld(visit, pull) ? form(`${at}/approve`, "Approve workflows to run") : []}
${stateOf(pull.issue) === "open" ? form(`${at}/merge`, `Merge into ${pull.baseRef}`) : []}
<details><summary>Commits</summary>${plain(commits, forge.url)}</details>
<details><summary>Files changed</summary>${plain(diff, forge.url)}</details>`;
}

const onThread =
  (act: (visit: Visit) => Promise<unknown>) =>
  async (visit: Visit): Promise<string> => {
    await act(visit);
    return pathOf(issueOf(visit));
  };

const label = onThread(({ forge, name, as, number, field }) =>
  forge.admin.labelIssue(name, as, number, field("label")),
);
const comment = onThread(({ forge, name, as, number, field }) =>
  forge.admin.comment(name, as, number, field("body")),
);

export const threadPages: Pages = {
  views: {
    "": overview,
    "/issues": overview,
    "/pulls": overview,
    "/issues/N": thread,
    "/pull/N": thread,
    "/pull/N/checks": (visit) => checksView(visit, latestChecks(visit, issueOf(visit).pull)),
    "/runs/N"(visit) {
      const check = visit.repository.runs.get(visit.number);
      if (check === undefined) throw notFound();
      return checksView(visit, [check]);
    },
    "/labels": ({ repository }) => ({
      title: "Labels",
      body: markup`<p>Adding a label to an issue creates it.</p>
${list(repository.labels.map(({ name }) => markup`${name}`))}`,
    }),
  },
  forms: {
    async "/issues"({ forge, name, as, field }) {
      const draft = { title: field("title"), body: field("body") };
      return `/issues/${await forge.admin.createIssue(name, as, draft)}`;
    },
    "/issues/N/labels": label,
    "/pull/N/labels": label,
    "/issues/N/comments": comment,
    "/pull/N/comments": comment,
    "/pull/N/approve": onThread(({ forge, name, as, number }) =>
      forge.admin.approveWorkflows(name, as, number),
    ),
    "/pull/N/merge": onThread(({ forge, name, as, number }) =>
      forge.admin.mergePull(name, as, number),
    ),
  },
};
