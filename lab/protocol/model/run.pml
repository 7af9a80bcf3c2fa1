/*
 * A run of two dependent units, from its approval to its final pull request: three processes and
 * two properties. README.md says what is left out. Each `atomic` block is one step.
 */
#include "state.pml"
#include "core.pml"
#include "actions.pml"
#include "report.pml"

/* `require` records the first fault. */
ltl safety { [] !fault }

/* If crashes end, the run ends or waits for a person. Checked under weak fairness. */
#define Rests \
  (phase == done || phase == approval || stopped || \
   unit[0].stage == blocked || unit[1].stage == blocked)
ltl liveness { (<> [] up) -> [] <> Rests }

inline mayWork() {
  require(approved, unapproved);
  require(u == 0 || github[0].merges || step == vote && U.attempt == 1, outOfOrder);
  require(!wantsStop || action == cancelled, afterStop)
}

inline launch() {
  ofBlocked = (detail == pollPull);
  action = (ofBlocked -> pollPull : (runDue -> runDue : U.due));
  doer = u;
  if :: action == pollPull -> woken[u] = 0 :: else fi;
  mayWork()
}

inline dropAction() { action = 0; doer = 0; ofBlocked = 0; about = 0; result = 0 }

/* Each process first chooses a step and then takes it. */
#define May(guard, what, ofUnit, outcome) \
  d_step { guard; step = what; u = ofUnit; detail = outcome }

#define IsIdle       (up && !action)
#define MayVote(i)   (IsIdle && unit[i].due == sample)
#define MayVoteAhead (MayVote(1) && !Active)
#define MayLaunch(i) (IsIdle && unit[i].due && unit[i].due != sample && IsReady(i))
#define IsRunning    (action && !result)
#define AwaitsCi \
  (action == pollPull && github[doer].ci == pending && !ofBlocked && !unit[doer].resumed)
#define Active       (unit[0].stage == merged)

/* An action begins, takes effect and is recorded in three steps, so that anything can intervene. */
proctype engine() {
  do
  :: atomic {
      if
      :: May(!up, restart, 0, 0)
      :: May(MayVote(Active), vote, Active, forA) /* A is what the first valid ballot says */
      :: May(MayVote(Active) && unit[Active].a && !unit[Active].b, vote, Active, forB)
      :: May(MayVote(Active), vote, Active, spoiled)
      :: May(MayVoteAhead && !unit[1].spoilt, vote, 1, forA)
      :: May(MayVoteAhead && !unit[1].a, vote, 1, spoiled)
      :: May(IsIdle && runDue || MayLaunch(0), begin, 0, 0)
      :: May(MayLaunch(1), begin, 1, 0)
      :: May(IsIdle && IsWatched(Active) && woken[Active], begin, Active, pollPull)
      :: May(IsRunning && action != verify, perform, doer, 0)
      :: May(IsRunning && action == verify, perform, doer, passed)
      :: May(IsRunning && action == verify, perform, doer, failed)
      :: May(IsRunning && AwaitsCi, perform, doer, late) /* limits.ciMinutes has run out */
      :: May(result, record, doer, result)
      fi;
      d_step {
        if
        :: step == restart -> up = 1; forgetUnsureGate(1); forgetUnsureGate(0)
        :: step == vote -> mayWork(); count(detail)
        :: step == begin -> launch()
        :: step == perform -> performAction()
        :: step == record -> evolve(); dropAction()
        fi
      };
      finish()
    }
  od
}

/* CI reports on the head of a branch sooner or later. */
proctype checks() {
  do
  :: atomic {
      if
      :: May(github[Active].ci == pending, check, Active, green)
      :: May(github[Active].ci == pending, check, Active, red)
      fi;
      G.ci = detail;
      finish()
    }
  od
}

#define Listens   (up && phase != done)
#define HasBranch (github[Active].tip && !github[Active].merges)
#define IsHalted  (stopped || unit[0].stage == blocked || unit[1].stage == blocked)

/* People, webhooks and crashes. None of it has to happen: a webhook comes any number of times. */
proctype world() {
  do
  :: atomic {
      if
      :: May(true, idle, 0, 0)
      :: May(Listens, crash, 0, 0)
      :: May(Listens && phase == approval && !stopped, approve, 0, 0)
      :: May(Listens && stops < STOPS, stop, 0, 0)
      :: May(Listens && retries < RETRIES && IsHalted, retry, Active, 0)
      :: May(Listens && stops > 0, stopAgain, 0, 0)
      :: May(Listens && retries > 0, retryAgain, Active, 0)
      :: May(!hasPushed && HasBranch, pushUnit, Active, 0)
      :: May(!hasPushed && line && phase != done, pushLine, 0, 0)
      :: May(Listens && HasBranch && github[Active].ci != pending, ciWebhook, Active, G.ci)
      :: May(Listens && HasBranch && Content(github[Active].tip) == PERSON, pushWebhook, Active, 0)
      fi;
      d_step {
        if
        :: step == crash -> up = 0; woken[0] = 0; woken[1] = 0; dropAction()
        :: step == approve -> approved = 1; phase = units
        :: step == stop ->
          stops++; wantsStop = 1; stopped = 1;
          if :: action == verify && !result -> dropAction() /* aborted */ :: else fi
        :: step == retry -> retries++; wantsStop = 0; retried()
        :: step == stopAgain && !CommandKeys -> stopped = 1
        :: step == retryAgain && !CommandKeys -> retried()
        :: step == pushUnit -> hasPushed = 1; moveBranch(10 * PERSON + Onto(G.tip))
        :: step == pushLine -> hasPushed = 1; line++
        :: (U.due == pollPull || IsWatched(u)) &&
           (step == pushWebhook || step == ciWebhook && G.tip == U.branch) ->
          woken[u] = 1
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
    step = start;
    finish();
    /* Priorities only weigh the random runs. */
    run engine() priority 12; run checks() priority 3; run world() priority 2
  }
}
