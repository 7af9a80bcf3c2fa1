// The words by which flows tell texts apart, where no event, marker or command does.
export const phrases = {
  // Replies to commands.
  carriedOut: "The command was carried out.",
  commandUnknown: "so nothing was done",
  commandMisused: "was not carried out",
  commandPredatesPlan: "was written before",
  commandAsCode: "without the backticks",
  editedReply: "Edited to answer",
  editedCommand: "changed by an edit",
  commentEdited: "A comment was edited",
  droppedPoint: "was dropped with",
  headOutdated: "no longer the head",
  folderNotEmpty: "not an empty",
  pullWithoutRun: "belongs to no run",
  repliesPerHour: "replies an hour",
  mergeByHand: "merge the pull request on GitHub",
  workIsMissing: "no longer has the work",
  voteNeedsIssue: "about an issue",
  voteNeedsOpenPull: "is no open pull request",
  checkNeedsPull: "about a pull request",
  noPushToFork: "cannot push to a fork",
  forkNeedsCommand: "maintainer's command",

  // Requests and commit messages.
  requestUnmet: "a requested change is not made",
  rerunJobs: "Re-run the failed jobs",
  ticketWanted: "If it wants a ticket",
  noMessageAccepted: "no commit message that they accept",

  // Why a part of a backlog is left out.
  partHasOwnRun: "run of its own",
  partElsewhere: "and a run works in only one",
  partGone: "does not exist, or was moved",
  partTakenOut: "taken out of the parent",
  partIsNoIssue: "is no issue",
  blockerUnlanded: "does not have its code",
  blockerOutside: "no part of this run",

  // Why something that an issue refers to is not read.
  withheldAttachment: "private repository's attachment",
  foreignAddress: "neither an attachment",
  noSuchFile: "no such commit or file",
  noSuchIssue: "no such issue",
  untrustedAuthor: "somebody without write access",
  imageGoneForAgents: "it is gone",
  imageGoneForPeople: "deleted or changed during",

  // The base branch.
  baseUnknown: "no such branch",
  baseIsOwnBranch: "are no base",
  baseDeleted: "does not exist; create it again",
  pullRetargeted: "base branch was changed",

  // Causes that hold a run up.
  nothingVerifies: "nothing could verify",
  noCheckRan: "no check has run the code",
  updateByHand: "update that branch",
  foreignPush: "somebody pushed",
  foreignClose: "somebody closed #",
  dequeued: "removed from the merge queue",
  noAgentChanged: "no agent made the change",
  noUsableTests: "no agent wrote usable tests",
  answersFailed: "answers failed because",
  votesTooFew: "too few usable votes",

  // CI.
  checkSucceeded: "succeeded",
  ciSilent: "CI did not report",
  ciSilentRemedy: "checks do not finish",
  noJobSucceeded: "no job has succeeded",

  // The status comment, plans, pull requests and commits.
  needsYou: "Needs you",
  readyToMerge: "ready to merge",
  newPlan: "A new plan",
  planFollowsEdit: "made from its new text",
  unitPosition: "This is unit",
  requestOvertaken: "merged first",
  followUpAnnounced: "The work is merged",
  decisionDisputed: "Agents differed",
  overrulingCommit: "that were overruled",
  reviewCommitTitle: "Address review comments",
  fixAddsTests: "repository's tests",

  // Evidence and proofs.
  testsSection: "Tests",
  testsPassed: "tests passed",
  onlyRead: "read, not run",
  objectionUnproved: "objection did not reproduce",
  solutionsExamined: "An examiner held",
  citedByTest: "cited by a test",
  leftForReview: "check during review",
  statementChanged: "was changed or removed",
  theoremOpen: "is not proved",
  proverAccepted: "accepted this exact tree",
  keptTheorems: "Still proved:",
  openTheorems: "Not proved:",

  // What agents read.
  conflictingEditsSection: "edits that no longer apply",
  earlierChangeSection: "the earlier change",
  ciLogSection: "log of the failed CI jobs",
  beforeAnswer: "over the issue: ",
  editsLackCode: "change only tests",
  casesShowNothingNew: "none shows new behaviour",
  checksFail: "checks fail with your edits",
  existingTestsFail: "Existing tests fail with your code",
  followUpRequirement: "the issue is merged",

  // What GitHub refuses.
  advisoriesUnread: "database could not be read",
  appUninstalled: "not installed there",
  appSuspended: "installation is suspended",
  repositoryRemoved: "removed from this repository",
  repositoryTransferred: "was transferred",
  repositoryArchived: "repository is archived",
  addressBlocked: "IP allow list blocks",
  signOnRequired: "requires SAML",
  permissionMissing: "lacks a permission",
  nothingToMerge: "no change is left to merge",
  workflowPushRefused: "push the workflow files",
  pauseAskedFor: "asked for a pause of",
  pageUnusable: "like the form to log in",
  pageUnseen: "No agent saw the page",

  // GitHub's words that Quorum looks for in a job's log.
  runnerLost: "runner has received a shutdown signal",

  // Quorum's log.
  loggedBug: "a bug",
  loggedLostDelivery: "delivery failed permanently",
  loggedRetriedDelivery: "delivery will be retried",
} as const;
