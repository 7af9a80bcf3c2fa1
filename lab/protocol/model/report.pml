/* Not part of the protocol: prints each step for the replay, and picks the witnesses. */

bit ofEngine;

#ifdef RANDOM
inline configure() { skip }
inline witness() { skip }
#else
c_decl { extern char *getenv(const char *); static int witnessing; static char seen[1 << 22]; }

/* One compiled verifier serves all searches. */
inline configure() {
  c_code { now.off = atoi(getenv("OFF")); witnessing = getenv("WITNESSES") != 0; }
}

/* Writes a trail to the first step of each kind in each situation, as far as `parts` tell. */
inline witness() {
  c_code {
    if (witnessing) {
      int i = now.github[0].merges && !now.github[0].tip;
      int ended = now.finals && !now.action && !now.runDue && !now.stopped;
      int votes = now.unit[i].a + 8 * now.unit[i].b + 64 * now.unit[i].spoilt;
      int surroundings = now.unit[i].manual + 2 * (now.line != now.known)
        + 4 * (now.github[i].tip != now.unit[i].branch) + 8 * now.unit[i].due;
      int parts[] = {
        now.step, now.detail, now.action, now.result != 0, now.unit[i].stage, now.stopped,
        now.ofEngine ? now.result + 256 * surroundings : 0,
        now.ofEngine && !now.stopped ? votes : 0,
        ended * (1 + now.retries + 4 * now.stops + 8 * now.hasPushed)
      };
      unsigned key = 0, n;
      for (n = 0; n < sizeof parts / sizeof *parts; n++) key = (key + parts[n]) * 2654435761u;
      if (!seen[key >> 10]) { seen[key >> 10] = 1; uerror("witness"); }
    }
  }
}
#endif

#define Named(key, value) printf(key); printm(value)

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
    printf("\nrun stopped=%d known=%d line=%d finals=%d", stopped, known, line, finals);
    Named(" phase=", phase); Named(" due=", runDue);
    if :: result == late -> printf(" result=pending") :: else -> Named(" result=", result) fi;
    printf("\n");
    u = 1; reportUnit();
    u = 0; reportUnit()
  };
  witness();
  d_step { step = 0; detail = 0; ofEngine = 0 }
}
