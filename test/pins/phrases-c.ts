// The words by which flows tell texts apart, where no event, marker or command does.
export const phrases = {
  // Access to the repository
  installationSuspended: "installation is suspended",
  removedFromRepository: "removed from this repository",
  appUninstalled: "not installed there",
  permissionMissing: "lacks a permission",
  workflowPushRefused: "push the workflow files",

  // The log
  deliveryGivenUp: "delivery failed permanently",
  deliveryRetried: "delivery will be retried",

  // Replies to commands
  commandCarriedOut: "was carried out",
  commentEdited: "A comment was edited",
  pullWithoutRun: "belongs to no run",
  repliesPerHour: "replies an hour",
  mergeByHand: "merge the pull request on GitHub",
  voteNeedsIssue: "about an issue",
  voteNeedsOpenPull: "is no open pull request",

  // Plans, commits and pull requests
  newPlan: "A new plan",
  unitPosition: "This is unit",
  reviewCommitTitle: "Address review comments",
  requestOvertaken: "merged first",
  followUpAnnounced: "The work is merged",

  // Elections
  noChangeMade: "no agent made the change",
  noUsableTests: "no agent wrote usable tests",
  answersFailed: "answers failed because",

  // CI
  checkSucceeded: "succeeded",
  ciSilent: "CI did not report",
  ciSilentRemedy: "checks do not finish",
  noJobSucceeded: "no job has succeeded",

  // What agents are told
  checksFail: "checks fail with your edits",
  existingTestsFail: "Existing tests fail with your edits",
  followUpRequirement: "the issue is merged",
} as const;
