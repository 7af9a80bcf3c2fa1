/* Not part of the protocol: prints each step for the replay, and says which are witnesses. */

bit ofEngine;
bit ofLine; /* the step may move a unit that runs ahead */

#define ACTIVE (now.github[0].merges && !now.github[0].tip)
#define OWN    now.unit[ACTIVE]
#define SURROUNDINGS \
  (OWN.manual + 2 * (now.line != now.known) + 4 * (now.github[ACTIVE].tip != OWN.branch) + 8 * OWN.due)
#define WITNESS_PARTS \
  now.step, now.detail, now.action, now.result != 0, OWN.stage, now.stopped, \
  now.ofEngine ? now.result + 256 * SURROUNDINGS : 0, \
  now.ofEngine && !now.stopped ? OWN.a + 8 * OWN.b + 64 * OWN.spoilt : 0, \
  now.ofLine ? now.unit[1].stage + 256 * now.unit[1].attempt : 0, \
  (now.finals && !now.action && !now.runDue && !now.stopped) \
    * (1 + now.retries + 4 * now.stops + 8 * now.hasPushed)
#include "search.pml"

inline reportUnit() {
  printf("unit%d attempt=%d attemptsMax=%d a=%d b=%d spoilt=%d verifiedOnto=%d head=%d branch=%d",
    u, U.attempt, U.attemptsMax, U.a, U.b, U.spoilt, U.verifiedOnto, U.head, U.branch);
  printf(" pull=%d described=%d manual=%d woken=%d tip=%d pulls=%d merges=%d",
    U.pull, U.described, U.manual, woken[u], G.tip, G.pulls, G.merges);
  Named(" stage=", U.stage); Named(" status=", U.status);
  Named(" takeover=", U.takeover); Named(" gate=", U.gate);
  printf("\nunit%d current=%d verified=%d green=%d open=%d",
    u, IsCurrent, U.head && IsVerified(Onto(U.head)), IsGreen, GateOpen);
  if :: IsReady(u) -> Named(" due=", U.due) :: else -> printf(" due=0") fi;
  printf("\n")
}

inline finish() {
  d_step {
    printf("step unit=%d", u); Named(" name=", step); Named(" action=", action);
    Named(" detail=", detail); Named(" fault=", fault);
    dueActionsIn();
    ofEngine = (step == vote || step == perform || step == record);
    ofLine = (step == vote && u == 1 || step == retry || detail == merged);
    printf("\nrun stopped=%d known=%d line=%d finals=%d", stopped, known, line, finals);
    Named(" phase=", phase); Named(" due=", runDue);
    if :: result == late -> printf(" result=pending") :: else -> Named(" result=", result) fi;
    printf("\n");
    u = 1; reportUnit();
    u = 0; reportUnit()
  };
  witness();
  d_step { step = 0; detail = 0; ofEngine = 0; ofLine = 0 }
}
