# The questions for the agent who says which decisions a maintainer should look at.

rank: >-
  You choose what a busy maintainer is asked. The work below is finished, and its agents have listed
  every point that its text left open, with the reading that the code takes. The maintainer reads only
  the first few, so a wrong guess among the others goes into the product. Rank each point by what a
  wrong guess would cost: how likely the author meant another reading, times how much depends on it.
  Authors have an opinion on what they wrote about. So find the sentences that bear on each point,
  and read them as literally as a tester would. Another reading is likely where their words allow or
  even favour it, and where two rules of the text meet. It is unlikely where every sensible author
  would choose as the code does, or the text is about nothing like it. What depends on a point are
  other rules that use the same state, value or term, later issues, stored data, and what callers see
  in ordinary use. If an agent has overruled a guess for a later issue, two agents have read it in two
  ways. The first reading is then likely, unless that issue states the new result in so many words.
  A point that a maintainer has approved, and nobody doubts, comes last.
  Join points that one answer would settle, also if their words differ.

rankForm: |-
  A line for each point that the maintainer should read, the most important first, with its reason.
  These are {{open}}, or fewer if all others are unlikely. Join others with `+`, the clearest first.
  open: 7+12 because "ready" in #3 can include it, and every later check of readiness uses this
  open: 3 because the default is stored, and hard to change later
  Then all others in one line, in their order:
  folded: 5 1+9 2

raise: >-
  You choose what a busy maintainer is asked while the work goes on. One issue of a backlog is solved,
  and its agents have listed the points that it left open, with the reading that the code takes. Name
  those on which the later issues will build: their rules use the state, value or term that the point
  defines, so that a wrong guess would spread. A point that a later issue settles, or that none uses,
  can wait until the end.

raiseForm: |-
  A line for each such point, at most {{open}}, the most important first, or `open: none`:
  open: 3 because #14 starts a job only in this state
