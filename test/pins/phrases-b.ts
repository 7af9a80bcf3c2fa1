// The words by which flows tell texts apart, where no event, marker or command does.
export const phrases = {
  // Replies to commands.
  carriedOut: "The command was carried out.",
  editedReply: "Edited to answer",
  editedCommand: "changed by an edit",
  commandAsCode: "without the backticks",
  droppedPoint: "was dropped with",

  // Why something that an issue refers to is not read.
  withheldAttachment: "private repository's attachment",
  foreignAddress: "neither an attachment",
  noSuchFile: "no such commit or file",
  noSuchIssue: "no such issue",
  untrustedAuthor: "somebody without write access",
  imageGoneForAgents: "it is gone",
  imageGoneForPeople: "deleted or changed during",

  // Causes that hold a run up.
  nothingVerifies: "nothing could verify",
  noCheckRan: "no check has run the code",
  updateByHand: "update that branch",
  foreignPush: "somebody pushed",
  foreignClose: "somebody closed #",
  dequeued: "removed from the merge queue",
  noAgentChanged: "no agent made the change",

  // Evidence.
  wholeProgram: "The whole program",
  citedByTest: "cited by a test",
  leftForReview: "check during review",
  testsPassed: "tests passed",
  onlyRead: "read, not run",

  // Proofs.
  statementChanged: "was changed or removed",
  theoremOpen: "is not proved",
  proverAccepted: "The prover accepted it",
  keptTheorems: "Still proved:",
  openTheorems: "Not proved:",

  // Checks of pull requests.
  checkNeedsPull: "about a pull request",
  noPushToFork: "cannot push to a fork",
  forkNeedsCommand: "maintainer's command",
  fixAddsTests: "repository's tests",

  // Prompts.
  ciLogSection: "log of the failed CI jobs",

  // GitHub's words that Quorum looks for in a job's log.
  runnerLost: "runner has received a shutdown signal",

  // Quorum's log.
  loggedBug: "a bug",
  loggedLostDelivery: "delivery failed permanently",
} as const;
