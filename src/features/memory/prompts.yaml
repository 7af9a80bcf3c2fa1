# What the agents of a backlog are told about its earlier issues.

terms: >-
  The code was built from a series of earlier issues. What they demand, and what a person decided
  about them, still holds, also for new code, so a fault may quote it. Where two disagree,
  the later wins. All else that the series put into code and tests is an agent's guess, listed or
  not.

forLaterIssue: >-
  If the present issue demands something else than such a guess, replace the guess everywhere, also in
  old code, tests and documents. For example, if an error code was guessed and this issue names one for
  that kind of error, the older features report the named code too. That is no regression, and tests of
  the guess are outdated. If the issue is silent, new code follows the guess, and it is no new decision
  or open point. A person's decision changes only if the issue cannot be met without that.

forFinishedWork: >-
  Later issues were built on the guesses of earlier ones. So a maintainer's answer holds also in the
  code, tests and documents of all later issues, wherever they follow or copy the old reading.
  What a later issue itself demands for its own feature is no copy, and stays.

coming: >-
  another agent is changing the code for this, so leave that to it, and let no new code or test rely
  on the old reading

lookUps: >-
  Only a part of the series is shown. For more, reply with nothing but lines such as `READ #12` (an
  issue and its points), `FIND literal text IN #issues` or `LIST #issues`. They are no shell
  commands.

cut: >-
  [READ #{{number}} shows the rest]

form: >-
  Before the edits, write a line such as `overrules: 12.3 "the issue's exact words"` for each
  numbered point of an earlier issue that the patch changes, and `confirms: 12.4 "its exact words"`
  for each guess that this issue now demands. The maintainer is shown the first kind, and is no longer
  asked about the second.

unfounded: |-
  These lines `overrules:` or `confirms:` lack the number of a point, or exact words of the present issue:
  {{lines}}

changed: |-
  Your patch changes the calls that showed these earlier points. If the issue overrules one, add its line `overrules:`. If its sentence is still true, add a line such as `still holds: 12.3`. Otherwise correct the patch:
  {{lines}}

outdated: >-
  You keep a pull request true. It holds a series of issues, and lists the guesses, rare faults and
  limitations that the agents of each issue have stated about the code of their time. Point 12.3 is
  one of issue 12. Say which of them a later issue has outdated. Quorum has run their calls on the
  finished code, and shows a result only if it has changed. Look into the code where you are in doubt.

outdatedForm: |-
  A line for each guess that a later issue has replaced, or now demands, with exact words of that issue:
  overrules: 12.3 "the issue's exact words"
  confirms: 12.5 "the issue's exact words"
  A line with the guesses whose result has changed, but whose sentence is still true:
  still holds: 12.4 13.1
  A line with the faults and limitations that the finished code no longer has, or `gone: none`:
  gone: 12.f1 L2
