// What a repository's settings, rulesets and branch protection require of changes to one branch.
import { RE2JS } from "re2js";
import { orElse } from "../kernel.ts";

export type MergeMethod = "merge" | "squash" | "rebase";

export interface BranchRules {
  /** The allowed methods, in the order in which Quorum prefers them. */
  readonly methods: readonly MergeMethod[];
  /** Only those who may bypass the rules can create the branch, or update it. */
  readonly restrictsCreation: boolean;
  readonly restrictsUpdates: boolean;
  readonly pullRequest: boolean;
  readonly approvals: number;
  readonly codeOwners: boolean;
  readonly conversations: boolean;
  readonly linearHistory: boolean;
  readonly signatures: boolean;
  /** Names of required status checks. */
  readonly checks: readonly string[];
  /** Names of the environments that a change must be deployed to first. */
  readonly deployments: readonly string[];
  readonly mergeQueue: boolean;
  /** The repository deletes the branches of merged pull requests. */
  readonly deletesMerged?: true;
  readonly messagePatterns?: readonly MessagePattern[];
  /** For the name of the branch, and for the addresses in each commit. */
  readonly namePatterns?: readonly NamePattern[];
}

interface NamePattern extends MessagePattern {
  readonly of: "branch" | "author" | "committer";
}

/** What the message of each commit must match or, with `negate`, must not. */
export interface MessagePattern {
  readonly operator: "starts_with" | "ends_with" | "contains" | "regex";
  readonly pattern: string;
  readonly negate: boolean;
}

/** GitHub's patterns are RE2's. One that cannot be read is left to GitHub. */
export function meetsPattern(message: string, { operator, pattern, negate }: MessagePattern) {
  const matches = {
    starts_with: () => message.startsWith(pattern),
    ends_with: () => message.endsWith(pattern),
    contains: () => message.includes(pattern),
    regex: () => RE2JS.compile(pattern).matcher(message).find(),
  };
  return orElse(() => matches[operator]() !== negate, true);
}

/** As they were when a run started. They inform people; a merge reads the rules again. */
export interface RunRules {
  readonly base: BranchRules;
  /** On the run branch, without the rulesets that the app may bypass. */
  readonly own: BranchRules;
}

export const noRules: BranchRules = {
  methods: ["merge", "squash", "rebase"],
  restrictsCreation: false,
  restrictsUpdates: false,
  pullRequest: false,
  approvals: 0,
  codeOwners: false,
  conversations: false,
  linearHistory: false,
  signatures: false,
  checks: [],
  deployments: [],
  mergeQueue: false,
};

/** The strictest of all layers. Source: GitHub docs, "About rulesets", rule layering. */
export function strictestRules(layers: readonly Partial<BranchRules>[]): BranchRules {
  const all = layers.map((layer) => ({ ...noRules, ...layer }));
  const any = (key: keyof BranchRules): boolean => all.some((one) => one[key] === true);
  const names = (key: "checks" | "deployments") => [...new Set(all.flatMap((one) => one[key]))];
  const messagePatterns = all.flatMap((one) => one.messagePatterns ?? []);
  const namePatterns = all.flatMap((one) => one.namePatterns ?? []);
  // GitHub cannot sign the commits of a rebase merge.
  const excluded = [any("linearHistory") && "merge", any("signatures") && "rebase"];
  return {
    methods: noRules.methods.filter(
      (method) => !excluded.includes(method) && all.every((one) => one.methods.includes(method)),
    ),
    restrictsCreation: any("restrictsCreation"),
    restrictsUpdates: any("restrictsUpdates"),
    pullRequest: any("pullRequest"),
    approvals: Math.max(0, ...all.map((one) => one.approvals)),
    codeOwners: any("codeOwners"),
    conversations: any("conversations"),
    linearHistory: any("linearHistory"),
    signatures: any("signatures"),
    checks: names("checks"),
    deployments: names("deployments"),
    mergeQueue: any("mergeQueue"),
    ...(any("deletesMerged") && { deletesMerged: true }),
    ...(messagePatterns[0] && { messagePatterns }),
    ...(namePatterns[0] && { namePatterns }),
  };
}

/** A merge that GitHub will do later, or will allow once the branch's rules are satisfied. */
export interface Deferral {
  readonly queued: boolean;
  /** It is above others in a stack, which GitHub would merge with it. */
  readonly isStacked?: true;
  /** GitHub's words. */
  readonly because: string;
}

/** Marks a check that no rule of the run requires, which then need not be repeated as a status. */
export const optionalUnlessRequired = (name: string, rules: RunRules | undefined) =>
  rules?.base.checks.includes(name) || rules?.own.checks.includes(name)
    ? {}
    : ({ isOptional: true } as const);
