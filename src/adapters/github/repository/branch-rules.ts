// Reads a branch's rules: rulesets by REST; settings and classic branch protection by GraphQL,
// because their REST routes need the administration permission.
import { z } from "zod";
import { noRules, strictestRules, type BranchRules } from "../../../core/ci/branch-rules.ts";
import { isOwnBranch } from "../../../core/run/names.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import type { Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import type { GraphqlClient } from "./pull-record.ts";

type Layer = Partial<BranchRules>;

const ruleShape = z.object({
  type: z.string(),
  ruleset_id: z.number().optional(),
  parameters: z
    .object({
      allowed_merge_methods: z.array(z.string()),
      required_approving_review_count: z.number(),
      require_code_owner_review: z.boolean(),
      required_review_thread_resolution: z.boolean(),
      required_deployment_environments: z.array(z.string()),
      required_status_checks: z.array(z.object({ context: z.string() })),
      operator: z.enum(["starts_with", "ends_with", "contains", "regex"]).catch("regex"),
      pattern: z.string(),
      negate: z.boolean().nullable(),
    })
    .partial()
    .default({}),
});
type Rule = z.output<typeof ruleShape>;

const patternIn = ({ operator = "regex", pattern = "", negate }: Rule["parameters"]) => ({
  operator,
  pattern,
  negate: negate ?? false,
});

/** Source: GitHub docs, "REST API endpoints for rules", get rules for a branch. */
const layerByRuleType: Readonly<Record<string, (parameters: Rule["parameters"]) => Layer>> = {
  creation: () => ({ restrictsCreation: true }),
  update: () => ({ restrictsUpdates: true }),
  required_linear_history: () => ({ linearHistory: true }),
  required_signatures: () => ({ signatures: true }),
  commit_message_pattern: (p) => ({ messagePatterns: [patternIn(p)] }),
  branch_name_pattern: (p) => ({ namePatterns: [{ of: "branch", ...patternIn(p) }] }),
  commit_author_email_pattern: (p) => ({ namePatterns: [{ of: "author", ...patternIn(p) }] }),
  committer_email_pattern: (p) => ({ namePatterns: [{ of: "committer", ...patternIn(p) }] }),
  merge_queue: () => ({ mergeQueue: true }),
  required_deployments: (p) => ({ deployments: p.required_deployment_environments ?? [] }),
  required_status_checks: (p) => ({
    checks: p.required_status_checks?.map((one) => one.context) ?? [],
  }),
  pull_request: (p) => ({
    pullRequest: true,
    methods: noRules.methods.filter((one) => p.allowed_merge_methods?.includes(one) ?? true),
    approvals: p.required_approving_review_count ?? 0,
    codeOwners: p.require_code_owner_review ?? false,
    conversations: p.required_review_thread_resolution ?? false,
  }),
};

const protectionShape = z.object({
  requiredApprovingReviewCount: z.number().nullable(),
  requiredStatusCheckContexts: z.array(z.string().nullable()).nullable(),
  requiresCodeOwnerReviews: z.boolean(),
  requiresConversationResolution: z.boolean(),
  requiresLinearHistory: z.boolean(),
  requiresSignatures: z.boolean(),
});

const settingsShape = z.object({
  mergeCommitAllowed: z.boolean(),
  squashMergeAllowed: z.boolean(),
  rebaseMergeAllowed: z.boolean(),
  deleteBranchOnMerge: z.boolean().optional(),
  mergeQueue: z.unknown(),
  ref: z.object({ refUpdateRule: protectionShape.nullable() }).nullable(),
});

/** What a plan or an older server does not offer counts as no rule. */
export function makeRules(api: Api, graph: GraphqlClient): Repository["rules"] {
  return async (branch) => {
    const doing = `reading the rules of ${branch}`;
    const listed = await api.listIfPermitted({
      route: "GET /repos/{owner}/{repo}/rules/branches/{branch}",
      doing,
      parameters: { branch },
      shape: z.array(ruleShape),
    });
    const known = listed.filter((rule) => Object.hasOwn(layerByRuleType, rule.type));
    // A workflow's token cannot be on a bypass list.
    const mayBypass = isOwnBranch(branch) && !usesWorkflowToken(api.repository);
    const rules = mayBypass ? await keepBindingRules(api, known, doing) : known;
    return strictestRules([
      ...rules.map((rule) => layerByRuleType[rule.type]?.(rule.parameters) ?? {}),
      ...(await readSettingsLayers(graph, branch, doing)),
    ]);
  };
}

/** Only the rules that the app is known not to bypass. */
async function keepBindingRules(
  api: Api,
  rules: readonly Rule[],
  doing: string,
): Promise<readonly Rule[]> {
  const kept: Rule[] = [];
  for (const [id, some] of Map.groupBy(rules, (rule) => rule.ruleset_id)) {
    if (id === undefined) continue;
    const ruleset = await api.call({
      route: "GET /repos/{owner}/{repo}/rulesets/{ruleset_id}",
      doing,
      parameters: { ruleset_id: id },
      shape: z.object({ current_user_can_bypass: z.string().optional() }),
      expected: [403, 404],
    });
    const bypass = ruleset.ok ? ruleset.value.current_user_can_bypass : undefined;
    if (bypass === "never" || bypass === "pull_requests_only") kept.push(...some);
  }
  return kept;
}

async function readSettingsLayers(
  graph: GraphqlClient,
  branch: string,
  doing: string,
): Promise<readonly Layer[]> {
  const protection = Object.keys(protectionShape.shape).join(" ");
  const read = await graph.read({
    doing,
    fields:
      "mergeCommitAllowed squashMergeAllowed rebaseMergeAllowed deleteBranchOnMerge " +
      "mergeQueue(branch: $branch) { id } " +
      `ref(qualifiedName: $ref) { refUpdateRule { ${protection} } }`,
    variables: { branch, ref: `refs/heads/${branch}` },
    shape: settingsShape,
  });
  if (!read.ok) return [];
  const { mergeCommitAllowed: merge, squashMergeAllowed: squash, ...rest } = read.value;
  const allowed = { merge, squash, rebase: rest.rebaseMergeAllowed };
  const shown = noRules.methods.filter((one) => allowed[one]);
  // A repository always allows a method, so none means that this token may not see the settings.
  const methods = shown.length > 0 ? shown : noRules.methods;
  const rule = rest.ref?.refUpdateRule;
  const deleting = rest.deleteBranchOnMerge && ({ deletesMerged: true } as const);
  return [
    { methods, mergeQueue: Boolean(rest.mergeQueue), ...deleting },
    rule ? protectionLayer(rule) : {},
  ];
}

const protectionLayer = (rule: z.output<typeof protectionShape>): Layer => ({
  pullRequest: rule.requiredApprovingReviewCount !== null,
  approvals: rule.requiredApprovingReviewCount ?? 0,
  checks: rule.requiredStatusCheckContexts?.filter((one) => one !== null) ?? [],
  codeOwners: rule.requiresCodeOwnerReviews,
  conversations: rule.requiresConversationResolution,
  linearHistory: rule.requiresLinearHistory,
  signatures: rule.requiresSignatures,
});
