// The words by which flows tell texts apart, where no event, marker or command does.
export const phrases = {
  // Why a part of a backlog is left out.
  partHasOwnRun: "run of its own",
  partElsewhere: "and a run works in only one",
  partGone: "does not exist, or was moved",
  partIsNoIssue: "is no issue",
  blockerUnlanded: "does not have its code",
  blockerOutside: "no part of this run",

  // The base branch.
  baseUnknown: "no such branch",
  baseIsOwnBranch: "are no base",
  baseDeleted: "does not exist; create it again",
  pullRetargeted: "base branch was changed",

  // Commands that are refused.
  commandUnknown: "so nothing was done",
  commandMisused: "was not carried out",
  commandPredatesPlan: "was written before",
  headOutdated: "no longer the head",
  folderNotEmpty: "not an empty",

  // The status comment, pull requests and commits.
  needsYou: "Needs you",
  readyToMerge: "ready to merge",
  planFollowsEdit: "made from its new text",
  votesTooFew: "too few usable votes",
  objectionUnproved: "objection did not reproduce",
  solutionsExamined: "An examiner held",
  onlyRead: "read, not run",
  testsSection: "Tests",
  decisionDisputed: "Agents differed",
  overrulingCommit: "that were overruled",

  // What agents read.
  conflictingEditsSection: "edits that no longer apply",
  earlierChangeSection: "the earlier change",
  ciLogSection: "log of the failed CI jobs",
  beforeAnswer: "over the issue: ",
  editsLackCode: "change only tests",
  casesShowNothingNew: "none shows new behaviour",

  // What GitHub refuses.
  advisoriesUnread: "database could not be read",
  appUninstalled: "not installed there",
  appSuspended: "installation is suspended",
  repositoryRemoved: "removed from this",
  repositoryTransferred: "was transferred",
  repositoryArchived: "repository is archived",
  addressBlocked: "IP allow list blocks",
  signOnRequired: "requires SAML",
  pauseAskedFor: "asked for a pause of",
} as const;
