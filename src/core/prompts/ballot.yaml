# The ballot on what versions do: it judges numbered results, failing cases and whole versions.

task: >-
  You are an experienced maintainer. One or more versions of a change were written for the unit, and
  run beside today's code where that is possible. Judge the numbered findings by the issue's words,
  and where they are silent by what this repository does in similar places. The issue decides, also
  against the unit; how many versions agree does not matter. What belongs to other units, and tests,
  are not missing from a version. The repository that you can look at is today's code; diffs number
  the lines of their version.

form: >-
  asked: 1-3 6

  fine: 4 8

  choice: 9 - the list is now sorted, which the issue does not mention

  misses: 5 - the issue wants -3 here

  breaks: 7 - round(null) gave 0 and now throws


  asked: a change of the kind that the issue asks for, also for inputs that it does not name.

  fine: a result as today; a change for input that fails today, or that is too contrived for any
  real caller; or a side effect that no solution could avoid. Where versions give different results
  for one call and each would do, as with the wording of a message, all of them are fine and none is
  asked.

  choice: behaviour that callers will notice and that the issue neither asks for nor rules out, if
  it would do. People are shown your words. Never call such behaviour asked or fine; if no call
  shows it, name the version as a whole.

  misses: the issue asks for something else, also where the result is as today, or where a version
  adds a step of its own that drops or alters what the issue asks for. A fault that today's code
  has anyway and that the issue does not name is fine.

  breaks: a call that callers may make works today, and its result changes although the issue could
  be met without that, even if only its format changes. A version that meets the issue and keeps the
  result proves that it could. No caller makes a call today that uses an option or value which the
  change introduces: a wrong result there is misses.

  open: the choice matters to callers, and neither issue nor repository decides it; a person is
  shown the call and its results.

  A failing test is misses or breaks if the test is right, and fine (with a reason) if it is wrong
  or demands what the issue does not. The authors did not see each other's work, so a test or call
  that relies on a name, a file or a wording that neither the issue nor today's code has shows no
  fault, even if nothing else can run because of it. If a test shows that versions really behave
  differently where the issue is silent, it is choice or open. Object to a version as a whole only
  for a fault that no call shows, and name its input; never for style.

  Every number under "findings" needs a verdict; name those under "unchanged" only to object. Give a
  reason after choice, misses, breaks and open, for a reader who sees no numbers and no letters.

# Follows the form where several versions are judged.

order: >-
  End with a line such as `order: 12 10 11`: the numbers of the versions as a whole, the one that
  you would merge first. Judge by reading which removes the cause where it arises, for all inputs,
  and fits the code around it. This decides only between versions whose results are equally good.

# What a ballot is told that asks for two results of one call.

rivals: >-
  These are different results of one call, so the issue cannot ask for each: {{numbers}}.

nextBallot: >-
  If each would do, they are fine. If the issue decides, the others are misses. If it matters and
  nothing decides, they are open. Send the whole ballot again.

# Shown where an author calls existing tests outdated.

outdated: |-
  {{names}}
  A version breaks what one of them asserts today, unless the issue calls just that wrong.
