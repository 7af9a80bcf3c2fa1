// Routes of rulesets. Rules are listed for any branch name, whoever may bypass them.
import { reads } from "../access.ts";
import type { JsonObject } from "../json.ts";
import type { Ruleset } from "../policy.ts";
import { notFound } from "../refusal.ts";
import { answer, numberIn, page, reading, type Route } from "../route.ts";
import { rulesOn } from "../rules.ts";

const queue = {
  check_response_timeout_minutes: 60,
  grouping_strategy: "ALLGREEN",
  max_entries_to_build: 1,
  max_entries_to_merge: 1,
  merge_method: "MERGE",
  min_entries_to_merge: 1,
  min_entries_to_merge_wait_minutes: 0,
};

function presentRules(rules: Ruleset): readonly JsonObject[] {
  const { pullRequest: pull, checks, deployments } = rules;
  const regex = (pattern?: string) => (pattern ? { operator: "regex", pattern } : undefined);
  const all: Readonly<Record<string, JsonObject | true | undefined>> = {
    creation: rules.restrictsCreation,
    update: rules.restrictsUpdates,
    required_linear_history: rules.linearHistory,
    required_signatures: rules.signatures,
    commit_message_pattern: regex(rules.messagePattern),
    branch_name_pattern: regex(rules.namePattern),
    commit_author_email_pattern: regex(rules.authorPattern),
    merge_queue: rules.mergeQueue && queue,
    required_deployments: deployments && { required_deployment_environments: deployments },
    required_status_checks: checks && {
      required_status_checks: checks.map((context) => ({ context })),
      strict_required_status_checks_policy: rules.upToDate ?? false,
    },
    pull_request: pull && {
      allowed_merge_methods: pull.methods ?? ["merge", "squash", "rebase"],
      dismiss_stale_reviews_on_push: false,
      require_code_owner_review: pull.codeOwners ?? false,
      require_last_push_approval: false,
      required_approving_review_count: pull.approvals ?? 0,
      required_review_thread_resolution: pull.conversations ?? false,
    },
  };
  return Object.entries(all).flatMap(([type, parameters]) => {
    if (parameters === undefined) return [];
    return parameters === true ? { type } : { type, parameters };
  });
}

export const rulesRoutes: readonly Route[] = [
  reading("/repos/{owner}/{repo}/rules/branches/{branch}", reads("metadata"), (request) => {
    const { repository, params } = request;
    const all = rulesOn(repository, params["branch"] ?? "")
      .filter((one) => !one.classic)
      .flatMap((one) => {
        const id = (repository.policy?.rulesets?.indexOf(one) ?? 0) + 1;
        return presentRules(one).map((rule) => ({ ...rule, ruleset_id: id }));
      });
    const { items, headers } = page(request, all);
    return { status: 200, body: items, headers };
  }),
  reading("/repos/{owner}/{repo}/rulesets/{ruleset_id}", reads("metadata"), (request) => {
    const { repository, params, caller } = request;
    const id = numberIn(params, "ruleset_id");
    const one = repository.policy?.rulesets?.[id - 1];
    if (!one || one.classic) throw notFound();
    const slug = caller.kind === "installation" ? caller.token.installation.app.slug : "";
    return answer({
      id,
      name: `ruleset ${id}`,
      source: `${repository.owner.login}/${repository.name}`,
      enforcement: "active",
      ...(repository.policy?.bypassField !== "absent" && {
        current_user_can_bypass: one.bypass?.includes(slug) ? "always" : "never",
      }),
      rules: presentRules(one),
    });
  }),
];
