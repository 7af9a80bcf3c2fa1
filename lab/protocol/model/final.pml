/*
 * The final pull request, from when it is ready to its merge into the base branch. It goes on where
 * run.pml ends. README.md says what is left out. Each `atomic` block is one step.
 */

/* `off` is the protection that is switched off, or 0. protections.ts describes each. */
#define Verification (off != 1)
#define GreenCi      (off != 2)
#define Opposition   (off != 3)
#define Approvals    (off != 4)
#define TriedUpdate  (off != 5)
#define NoForce      (off != 6)
#define Forgetting   (off != 7)
byte off;

#define REVIEWS 3 /* approvals, requests for changes and dismissals in a run */

mtype = {
  /* phases */    review, blocked, stopped, done,
  /* CI */        pending, green, red,
  /* standings */ failed, waiting, opposed, unreviewed, passed, unknown,
  /* updates */   begun, tried,
  /* actions */   pollFinal, gateFinal, verifyFinal, pushFinal,
  /* results */   finalPolled, finalGatePosted, finalVerified, finalPushed, branchMoved,
  /* steps */     start, begin, perform, record, crash, restart, check, idle, stop, approveFinal,
                  oppose, dismiss, pushLine, pushBase, mergeFinal,
  /* faults */    unverified, notGreen, overruled, unapproved, untried, commitDropped
};

/* What the journal says: the fields of FinalPull. Heads are numbered from 1, and so are main's. */
bit needs; /* merge.approvals */
mtype phase = review;
byte known = 1, verified = 1;
byte compared, base; /* the heads of the last comparison */
bit behind, foreign, problem, approved, isOpposed, wasOpposed;
bit isAfterStop; /* the approval was given after the stop */
mtype ci, update;
byte gated;
mtype gate; /* on `gated`; 0 while the first one stands */

/* What the process holds in memory, and loses in a crash. */
bit up = 1;
mtype action, result, about;
typedef Reading { byte head, main; mtype checks; bit approves, waives, opposes, merged, isLatest };
Reading seen;

/* What is true on GitHub, and what the properties need to know. */
byte tip = 1, trunk = 1, ownPush, personsPush, approvedHead, reviews;
bit wasVouched, wasWaived; /* the tip has had an approval: after a person's push, after a stop */
mtype tipCi = green;
bit opposing, isMerged, isRead, isUpdateTried;
bit hasPassed[4];
mtype shown[4]; /* the gate on each head */
mtype fault;

/* The step that is being taken; 0 between steps. */
mtype step, detail;
mtype printed; /* `printm` takes only a variable */

ltl safety { [] !fault }
/* If crashes end, a merge ends the run. Checked under weak fairness. */
ltl liveness { (<> [] up) -> [] (isMerged -> <> (phase == done)) }

inline require(holds, otherwise) {
  if :: !(holds) && !fault -> fault = otherwise :: else fi
}

/* pull-request/record.ts and gate.ts */
#define RestsOnUnits (!gate && known == 1 && !wasOpposed && !(needs && compared))
#define IsUnchecked \
  (verified != known && Verification || !RestsOnUnits && (!ci || ci == pending && GreenCi))
#define Standing ( \
  problem || ci == red              -> failed : ( \
  IsUnchecked && phase != stopped   -> waiting : ( \
  isOpposed && Opposition           -> opposed : ( \
  needs && !approved && Approvals   -> unreviewed : ( \
  IsUnchecked && !isAfterStop       -> unreviewed : ( \
  foreign && !approved              -> unreviewed : passed))))))

/* pull-request/next.ts. A poll is always due, sooner or later. */
#define IsGateDue \
  (phase != done && (gated != known || gate != Standing) && (Standing == failed || !RestsOnUnits))
#define UpdateStep ( \
  phase != review                                    -> 0 : ( \
  update == tried || update && !TriedUpdate          -> pushFinal : ( \
  update || compared == known && verified != known   -> verifyFinal : 0)))

/* final-pull-request/run/updates-from-base.ts */
#define WantsUpdate \
  (phase == review && !update && behind && verified == known && !approved && ci != pending)

inline acceptPush(commit, isForeign) {
  known = commit; foreign = foreign || isForeign; update = 0; approved = 0; ci = 0; problem = 0;
  isAfterStop = 0;
  if :: phase == blocked -> phase = review :: else fi
}

inline applyReading() {
  if :: seen.head != known -> acceptPush(seen.head, 1) :: else fi;
  compared = known; behind = (seen.main == 2 && !(ownPush && ownPush <= known));
  approved = seen.approves; isOpposed = seen.opposes; wasOpposed = wasOpposed || isOpposed;
  isAfterStop = seen.waives; ci = seen.checks; isRead = seen.isLatest;
  if
  :: phase == review && ci == red -> problem = 1; phase = blocked
  :: else -> if :: WantsUpdate && base == seen.main -> update = begun :: else fi
  fi;
  base = seen.main
}

/* pull-request/final-transitions.ts */
inline evolve() {
  if
  :: result == finalPolled && seen.merged -> phase = done
  :: result == finalPolled && !seen.merged && seen.head -> applyReading()
  :: result == finalGatePosted -> gated = known; gate = about
  :: result == finalVerified && phase == review && update -> update = tried
  :: result == finalVerified && phase == review && !update ->
    if :: about == passed -> verified = known :: else -> problem = 1; phase = blocked fi
  :: result == finalPushed ->
    known++; verified = known; update = 0; approved = 0; isAfterStop = 0; ci = 0
  :: result == branchMoved -> acceptPush(seen.head, action != pollFinal)
  :: else
  fi
}

inline moveBranch() { tip++; tipCi = pending; wasVouched = 0; wasWaived = 0 }

#define IsLostUpdate (tip != known && tip == ownPush && known != personsPush)

/* src/engine/actions. A poll begins with `seen.head` set if it is to read more than the state. */
inline performAction() {
  if
  :: action == pollFinal ->
    result = finalPolled; seen.merged = isMerged;
    if
    /* An update whose record was lost adds nothing of a person's. */
    :: seen.head && !isMerged && IsLostUpdate -> result = branchMoved; seen.head = tip
    :: seen.head && !isMerged && !IsLostUpdate ->
      seen.head = tip; seen.main = trunk; seen.checks = tipCi; seen.isLatest = 1;
      seen.approves = (approvedHead == tip); seen.opposes = opposing;
      seen.waives = (seen.approves && wasWaived)
    :: else
    fi
  :: action == gateFinal -> result = finalGatePosted; shown[known] = about
  :: action == verifyFinal ->
    result = finalVerified; about = detail;
    if :: update -> isUpdateTried = 1 :: else -> hasPassed[known] = (detail == passed) fi
  :: action == pushFinal ->
    if
    :: tip == ownPush && tip == known + 1 -> result = finalPushed
    :: tip == known || !NoForce && !ownPush ->
      require(isUpdateTried, untried); require(tip == known, commitDropped);
      moveBranch(); ownPush = tip; hasPassed[tip] = 1; result = finalPushed
    :: else -> result = branchMoved; seen.head = tip
    fi
  fi
}

inline dropAction() {
  action = 0; result = 0; about = 0;
  seen.head = 0; seen.main = 0; seen.checks = 0;
  seen.approves = 0; seen.waives = 0; seen.opposes = 0; seen.merged = 0; seen.isLatest = 0
}

/* A person merges what the gate lets through. Reviews count from when Quorum has caught up. */
#define IsIdle     (up && !action && phase != done)
#define IsCaughtUp (IsIdle && isRead && known == tip && !IsGateDue)

inline mergeByHand() {
  isMerged = 1;
  require(wasWaived || hasPassed[tip], unverified);
  require(wasWaived || tipCi == green, notGreen);
  require(wasVouched || !personsPush, unapproved);
  if
  :: IsCaughtUp -> require(!opposing, overruled); require(!needs || approvedHead == tip, unapproved)
  :: else
  fi
}

inline noteReview() { reviews++; isRead = 0; seen.isLatest = 0 }

#define WITNESS_PARTS now.step, now.detail, now.action, now.result, now.about, now.phase, now.update
#include "search.pml"

inline finish() {
  d_step {
    printf("step unit=0"); Named(" name=", step); Named(" action=", action);
    Named(" detail=", detail); Named(" fault=", fault);
    Named("\nrun phase=", phase); Named(" result=", result);
    printf("\nfinal needs=%d known=%d verified=%d tip=%d approved=%d opposed=%d problem=%d gated=%d",
      needs, known, verified, tip, approved, isOpposed, problem, gated);
    Named(" ci=", ci); Named(" update=", update); Named(" gate=", gate);
    printf(" mergeable=%d", shown[tip] == passed);
    printed = Standing; Named(" standing=", printed); printf(" gateDue=%d", IsGateDue);
    printed = UpdateStep; Named(" due=", printed); printed = 0;
    printf("\n")
  };
  witness();
  d_step { step = 0; detail = 0 }
}

#define May(guard, what, outcome) d_step { guard; step = what; detail = outcome }
#define IsRunning (action && !result)

/* An action begins, takes effect and is recorded in three steps, so that anything can intervene. */
proctype engine() {
  do
  :: atomic {
      if
      :: May(!up, restart, 0)
      :: May(IsIdle, begin, pollFinal)
      :: May(IsIdle && IsGateDue, begin, gateFinal)
      :: May(IsIdle && UpdateStep, begin, UpdateStep)
      :: May(IsRunning && action != verifyFinal, perform, 0)
      :: May(IsRunning && action == verifyFinal, perform, passed)
      :: May(IsRunning && action == verifyFinal && !update, perform, failed)
      :: May(result, record, result)
      fi;
      d_step {
        if
        :: step == restart ->
          up = 1;
          if :: IsGateDue && Forgetting -> gated = known; gate = unknown :: else fi
        :: step == begin ->
          action = detail; detail = 0;
          about = (action == gateFinal -> Standing : 0);
          seen.head = (action == pollFinal && !(phase == review && update == tried))
        :: step == perform -> performAction()
        :: step == record -> evolve(); dropAction()
        fi
      };
      finish()
    }
  od
}

/* CI reports sooner or later. Where it fails on Quorum's own commit, an election begins. */
proctype workflows() {
  do
  :: atomic {
      if
      :: May(tipCi == pending, check, green)
      :: May(tipCi == pending && tip == personsPush, check, red)
      fi;
      tipCi = detail;
      finish()
    }
  od
}

#define MayReview (!isMerged && reviews < REVIEWS)

/* People and crashes. None of it has to happen. */
proctype world() {
  do
  :: atomic {
      if
      :: May(true, idle, 0)
      :: May(up && phase != done, crash, 0)
      :: May(up && (phase == review || phase == blocked), stop, 0)
      :: May(MayReview && (approvedHead != tip || phase == stopped && !wasWaived),
             approveFinal, 0)
      :: May(MayReview && !opposing, oppose, 0)
      :: May(MayReview && (opposing || approvedHead), dismiss, 0)
      :: May(!isMerged && !personsPush, pushLine, 0)
      :: May(!isMerged && trunk == 1, pushBase, 0)
      :: May(!isMerged && shown[tip] == passed && action != pushFinal, mergeFinal, 0)
      fi;
      d_step {
        if
        :: step == crash -> up = 0; dropAction()
        :: step == stop ->
          phase = stopped;
          if :: action == verifyFinal && !result -> dropAction() /* aborted */ :: else fi
        :: step == approveFinal ->
          noteReview(); approvedHead = tip;
          wasVouched = (personsPush > 0); wasWaived = (phase == stopped)
        :: step == oppose -> noteReview(); opposing = 1
        :: step == dismiss -> noteReview(); opposing = 0; approvedHead = 0
        :: step == pushLine -> moveBranch(); personsPush = tip
        :: step == pushBase -> trunk = 2
        :: step == mergeFinal -> mergeByHand()
        :: else
        fi
      };
      finish()
    }
  od
}

init {
  atomic {
    configure();
    if :: needs = 0 :: needs = 1 fi;
    hasPassed[1] = 1; shown[1] = Standing;
    step = start;
    finish();
    /* Priorities only weigh the random runs. */
    run engine() priority 12; run workflows() priority 3; run world() priority 2
  }
}
