/* src/core: the fold (`evolve`), the gate, and the actions that are due (`dueActionsIn`). */

inline require(holds, otherwise) {
  if :: !(holds) && !fault -> fault = otherwise :: else fi
}

/* A unit's phases carry their own data, which ends with them. */
inline enter(next) {
  U.stage = next; U.a = 0; U.b = 0; U.spoilt = 0; U.verifiedOnto = 0; U.head = 0;
  U.keptOnto = 0; U.keptHead = 0; U.resumed = 0;
  passedTree[u] = 0;
  if :: ExactCi -> U.status = 0 :: else fi
}

inline noteBranch(commit) {
  if :: U.branch != commit -> U.branch = commit; U.gate = 0; woken[u] = 0 :: else fi
}

inline newElection() { U.attempt++; U.described = 0; enter(voting) }

inline awaitTakeover() { U.takeover = always; enter(blocked) }

/* Nothing speaks against a winner for which CI is late, so a retry continues with it. */
inline blockKeepingWinner() {
  U.stage = blocked; U.keptOnto = U.verifiedOnto; U.keptHead = U.head;
  U.verifiedOnto = 0; U.head = 0; U.status = 0
}

inline resumeWinner() {
  U.stage = elected; U.verifiedOnto = U.keptOnto; U.head = U.keptHead; U.resumed = 1;
  U.keptOnto = 0; U.keptHead = 0
}

inline nextAttempt() {
  if
  :: U.manual -> awaitTakeover()
  :: !U.manual && U.attempt < U.attemptsMax -> newElection()
  :: else -> enter(blocked)
  fi
}

/* control.ts: the run acts on what has finished. */
inline proceed() {
  if
  :: stopped || phase != units || !known
  :: else ->
    if :: unit[0].stage == waiting -> unit[0].stage = voting :: else fi;
    if :: unit[0].stage == merged && unit[1].stage == merged -> phase = closing :: else fi
  fi
}

inline retryUnit(i) {
  u = i;
  if
  :: U.stage == blocked ->
    if :: !U.takeover && U.branch -> U.takeover = (U.manual -> always : ifMoved) :: else fi;
    if
    :: U.keptHead -> resumeWinner()
    :: else -> U.attemptsMax = U.attempt + 2; newElection()
    fi
  :: else
  fi
}

inline retried() { stopped = 0; retryUnit(1); retryUnit(0); proceed() }

/* election/when-the-vote-ends.ts: the further approvals that the patch needs; one after a fault. */
#define Lacking ((U.b -> 1 : LEAD) - U.a)

inline count(ballot) {
  /* assembly-line/begin.ts: a vote shows that unit 0 has a patch, and unit 1 begins on that. */
  if :: unit[1].stage == waiting -> unit[1].stage = voting :: else fi;
  if
  :: ballot == forA -> U.a++; U.spoilt = 0
  :: ballot == forB -> U.a = 0; U.b = 1; U.spoilt = 0 /* a fault is corrected */
  :: ballot == spoiled && Spoiling -> U.spoilt++
  :: ballot == spoiled && !Spoiling -> U.a++; lacksMargin[u] = 1
  fi;
  if
  :: Lacking <= 0 -> enter(elected)
  :: Lacking > 0 && U.a > 0 && !Margin -> lacksMargin[u] = 1; enter(elected)
  :: else -> if :: U.spoilt >= FAILURES -> enter(blocked) :: else fi
  fi
}

/* Nothing reads a merged unit again, so runs that differ only there become one. */
inline forget() {
  enter(merged);
  U.attempt = 0; U.attemptsMax = 0; U.status = 0; U.manual = 0; U.described = 0;
  noteBranch(0); G.tip = 0; G.ci = 0
}

inline evolve() {
  if
  :: result == branchOpened -> known = about; proceed()
  :: result == branchMoved -> known = about
  :: result == passed -> U.verifiedOnto = about
  :: result == failed ->
    if :: about -> noteBranch(about) :: else fi;
    nextAttempt()
  :: result == pushed ->
    U.head = about; noteBranch(about);
    if :: ExactCi -> U.status = 0 :: else fi
  :: result == opened -> U.pull = 1; U.described = 1
  :: result == pending || result == green ->
    if :: U.head == about -> U.status = result; U.resumed = 0 :: else fi
  :: result == red -> nextAttempt()
  :: result == late -> blockKeepingWinner()
  :: result == displaced -> noteBranch(about); awaitTakeover()
  :: result == manualCommitsRead ->
    if
    :: U.takeover == ifMoved && about == U.branch
    :: else -> U.manual = 1; noteBranch(about); U.described = 0; enter(elected)
    fi;
    U.takeover = 0
  :: result == gatePosted -> U.gate = action
  :: result == merged -> known = about; forget(); proceed()
  :: result == finalOpened -> phase = done; stopped = 0
  fi
}

/* pull-request/gate.ts */
#define IsVerified(onto) \
  (!Verification || U.verifiedOnto && (U.verifiedOnto == (onto) || !Reverifying))
#define IsCurrent (U.head && Onto(U.head) == known)
#define IsGreen   (U.status == green || U.status && !GreenCi)
#define GateOpen  (IsCurrent && IsVerified(Onto(U.head)) && IsGreen && U.pull)

#define IsLive (!stopped || !Stopping)

/* pull-request/next.ts; the first line that applies decides. */
#define NextOfElected ( \
  !U.head || !IsCurrent && (IsGreen || U.verifiedOnto == known) \
                                 -> (IsVerified(known) -> push : verify) : ( \
  !U.pull || !U.described        -> open : ( \
  !GateOpen                      -> pollPull : ( \
  U.gate != success              -> success : merge))))

/* assembly-line/waiting.ts: only the first election of unit 1 runs ahead of its turn. */
#define IsParked \
  (Order && u == 1 && unit[0].stage != merged && !(U.stage == voting && U.attempt == 1))

#define Next ( \
  IsParked                       -> 0 : ( \
  !IsLive                        -> (U.pull && U.gate == failure -> cancelled : 0) : ( \
  U.stage == blocked             -> (U.pull && U.gate != failure -> failure : 0) : ( \
  U.takeover                     -> takeOver : ( \
  U.stage == voting              -> sample : ( \
  U.stage == elected             -> NextOfElected : 0))))))

/* The gate that was due may have been posted. */
inline forgetUnsureGate(i) {
  u = i;
  if :: U.stage == elected && NextOfElected == success -> U.gate = unknown :: else fi
}

inline dueActionsIn() {
  runDue = (
    !IsLive || phase == approval && Approval -> 0 : (
    !known                                   -> openBranch : (
    phase == closing                         -> openFinal : 0)));
  u = 1; U.due = Next;
  u = 0; U.due = Next
}

/* A blocked unit's pull request is polled only when a webhook says so. */
#define IsWatched(i) (IsLive && unit[i].stage == blocked && unit[i].pull)

/* The first poll is due at once; later ones when a webhook or the timer says so. */
#define IsReady(i) (unit[i].due != pollPull || !unit[i].status || woken[i] || Polling)
