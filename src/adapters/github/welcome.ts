// Gives one repository its labels and, if it is to have one, its welcome issue. Safe to repeat.
import { z } from "zod";
import { welcomeMarkdown, welcomeTitle } from "../../core/report/welcome.ts";
import type { Api } from "./api/request.ts";
import { repositoryShape } from "./api/tokens.ts";
import type { Identity } from "./repository/comments.ts";
import type { TriggerContext } from "./trigger/start.ts";
import { readFindings } from "./findings.ts";
import { createLabels } from "./labels.ts";

interface Wish {
  readonly withIssue: boolean;
  /** The permissions and events that the installation lacks. */
  readonly lacks: readonly string[];
}

const marker = "<!-- quorum:welcome -->";
const described = repositoryShape.extend({ has_issues: z.boolean() });
const issueShape = z.object({
  body: z.string().nullish(),
  user: z.object({ login: z.string() }).nullable(),
});

/** Throws OutsideError. */
export async function welcome(
  api: Api,
  context: TriggerContext,
  { login }: Identity,
  { withIssue, lacks }: Wish,
): Promise<"archived" | "issues are disabled" | "labels only" | "welcomed"> {
  const found = await api.want({
    route: "GET /repos/{owner}/{repo}",
    phase: "issues",
    doing: "reading a new repository",
    shape: described,
  });
  if (found.archived === true) return "archived";
  if (!found.has_issues) return "issues are disabled";
  await createLabels(api, context.labels);
  if (!withIssue) return "labels only";
  const earlier = await api.list({
    route: "GET /repos/{owner}/{repo}/issues",
    phase: "issues",
    doing: "looking for the welcome issue",
    parameters: { state: "all", creator: login },
    shape: z.array(issueShape),
  });
  if (earlier.some((one) => one.user?.login === login && one.body?.includes(marker))) {
    return "welcomed";
  }
  const place = { repository: api.repository, defaultBranch: found.default_branch };
  const text = welcomeMarkdown(await readFindings(context, place), lacks, context.labels);
  await api.want({
    route: "POST /repos/{owner}/{repo}/issues",
    phase: "issues",
    doing: "opening the welcome issue",
    parameters: { title: welcomeTitle, body: `${text}\n\n${marker}` },
    shape: z.object({ number: z.number() }),
  });
  return "welcomed";
}
