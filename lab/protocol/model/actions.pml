/* src/engine/actions: what each action does on GitHub, and the result that it returns. */

#define Tree (10 * (U.manual -> PERSON : U.attempt) + known)
/* The branch holds this attempt's own commit, and the journal does not say so. */
#define IsUnrecorded (G.tip != U.branch && Content(G.tip) == U.attempt)

inline returns(kind, commit) { result = kind; about = commit }

inline moveBranch(commit) { G.tip = commit; G.ci = pending }

inline somebodyPushed() {
  require(Content(G.tip) == PERSON, ownPushDisowned);
  returns(displaced, G.tip)
}

inline propose(opens) {
  if :: opens == 0 || !FindsPull -> opens++ :: else fi;
  require(opens == 1, secondPull)
}

inline doVerify() {
  if
  :: detail == passed -> passedTree[u] = Tree; returns(passed, known)
  :: detail == failed ->
    if
    :: IsUnrecorded && FindsOldPush -> returns(failed, G.tip)
    :: else ->
      if :: U.pull && G.tip != U.branch -> somebodyPushed() :: else -> returns(failed, 0) fi
    fi
  fi
}

inline doPush() {
  if
  :: line != known -> returns(branchMoved, line)
  :: line == known && U.manual -> returns(pushed, U.branch)
  :: else ->
    if
    :: IsUnrecorded && FindsPush -> returns(pushed, G.tip)
    :: G.tip == U.branch || !NoForce && !IsUnrecorded ->
      require(G.tip == U.branch, commitDropped);
      moveBranch(Tree);
      returns(pushed, Tree)
    :: else -> somebodyPushed()
    fi
  fi
}

inline doPoll() {
  if
  :: ofBlocked -> returns(pending, G.tip)
  :: !ofBlocked && G.tip != U.head -> somebodyPushed()
  :: else -> returns((detail == late -> late : G.ci), G.tip)
  fi
}

inline doMerge() {
  if
  :: G.merges && FindsMerge -> returns(merged, line)
  :: !G.merges && line != Onto(U.head) && ExpectedBase -> returns(branchMoved, line)
  :: !G.merges && line == Onto(U.head) && G.tip != U.head && ExpectedHead -> somebodyPushed()
  :: else ->
    G.merges++;
    require(G.merges == 1, secondMerge);
    require(!lacksMargin[u], unelected);
    require(G.tip == passedTree[u] && Onto(G.tip) == line, unverified);
    require(G.ci == green, notGreen);
    line++;
    returns(merged, line)
  fi
}

inline performAction() {
  if
  :: action == openBranch -> line = (line -> line : 1); returns(branchOpened, line)
  :: action == verify -> doVerify()
  :: action == push -> doPush()
  :: action == open -> propose(G.pulls); returns(opened, 0)
  :: action == pollPull -> doPoll()
  :: action == success || action == failure || action == cancelled -> result = gatePosted
  :: action == merge -> doMerge()
  :: (action == takeOver || action == openFinal) && line != known -> returns(branchMoved, line)
  :: action == takeOver && line == known -> returns(manualCommitsRead, G.tip)
  :: action == openFinal && line == known -> propose(finals); returns(finalOpened, 0)
  fi
}
