/* The bounds, the protections and the variables. ../scene.ts gives the real run these settings. */

#define ATTEMPTS  2  /* limits.attemptsMax */
#define LEAD      2  /* vote.lead */
#define FAILURES  3  /* spoiled votes in a row that end an election */
#define STOPS     1  /* `/quorum stop` in a run */
#define RETRIES   1  /* `/quorum retry` in a run */

/* `off` is the protection that is switched off, or 0. protections.ts describes each. */
#define Approval     (off != 1)
#define Order        (off != 2)
#define Margin       (off != 3)
#define Spoiling     (off != 4)
#define Verification (off != 5)
#define Reverifying  (off != 6)
#define GreenCi      (off != 7)
#define ExactCi      (off != 8)
#define ExpectedHead (off != 9)
#define ExpectedBase (off != 10)
#define NoForce      (off != 11)
#define FindsPull    (off != 12)
#define FindsMerge   (off != 13)
#define FindsPush    (off != 14)
#define FindsOldPush (off != 15)
#define Stopping     (off != 16)
#define CommandKeys  (off != 17)
#define Polling      (off != 18)
byte off;

mtype = {
  /* phases */   approval, units, closing, done, waiting, voting, elected, blocked, merged,
  /* CI */       pending, green, red, late,
  /* takeover */ always, ifMoved,
  /* actions */  openBranch, sample, verify, push, open, pollPull, merge, takeOver, openFinal,
                 success, failure, cancelled, unknown, /* postGate, by its conclusion */
  /* results */  branchOpened, branchMoved, passed, failed, pushed, opened, displaced, manualCommitsRead,
                 gatePosted, finalOpened, forA, forB, spoiled,
  /* steps */    start, vote, begin, perform, record, crash, restart, check, idle, approve, stop,
                 retry, pushUnit, pushLine, ciWebhook, pushWebhook, stopAgain, retryAgain,
  /* faults */   unapproved, outOfOrder, unelected, unverified, notGreen, commitDropped,
                 secondPull, secondMerge, ownPushDisowned, afterStop
};

/*
 * Heads of the run branch ("line") are numbered from 1. A commit of a unit is written 10 c + l:
 * the winner of attempt c, or a person's change, built on head l. Its tree has the same number.
 */
#define PERSON        9
#define Content(head) ((head) / 10)
#define Onto(head)    ((head) % 10)

/* What the journal says: the fields of Run and UnitState. Unit 1 needs unit 0. */
mtype phase = approval;
bit stopped;
byte known;   /* branch.head */
mtype runDue; /* derived by dueActionsIn */
typedef Unit {
  mtype stage = waiting;
  byte attempt = 1, attemptsMax = ATTEMPTS;
  byte a, b, spoilt; /* approvals since a correction, corrections, and spoiled votes in a row */
  byte verifiedOnto;
  byte head;         /* phase.push */
  mtype status;      /* the last reading of CI */
  byte keptOnto, keptHead; /* phase.resumes: the winner for which CI was late */
  bit resumed;       /* phase.isResumed */
  byte branch;
  bit pull, described, manual;
  mtype takeover;
  mtype gate;        /* the conclusion that was posted on `branch` */
  mtype due          /* derived by dueActionsIn */
};
Unit unit[2];
#define U unit[u]

/* What the process holds in memory, and loses in a crash. */
bit up = 1;
mtype action;  /* in progress */
bit doer;      /* its unit */
bit ofBlocked; /* it polls a blocked unit, for reviews only */
mtype result;  /* performed, and not yet in the journal */
byte about;    /* the commit that the result names */
bit woken[2];  /* a webhook asked for a poll of the unit's commit */

/* What is true on GitHub. */
byte line, finals;
typedef Branch { byte tip; mtype ci; byte pulls, merges };
Branch github[2];
#define G github[u]

/* What people did, and what the properties need to know. */
bit approved, wantsStop, hasPushed;
byte stops, retries;
bit lacksMargin[2];
byte passedTree[2];
mtype fault;

/* The step that is being taken; 0 between steps. */
mtype step, detail;
bit u;
