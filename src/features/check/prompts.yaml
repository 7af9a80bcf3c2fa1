# What the agents of a check are asked.

probeTask: >-
  Find out what a change breaks for those who use this code today. Read the diff, predict which
  inputs of real use now give another result although the description does not ask for that, and
  write a probe with them. It runs before and after the change; others judge what differs.

  Look at what else passes through the changed lines: other callers, options and accepted types,
  empty, long and unusual values, line endings, names that clash, the order of events as callbacks
  see it, printed output, and large inputs. Reach every changed line: a row counts only if it has a
  result before and after the change, and itself runs a changed line.

  Use the public interface: a library's calls, a program's command line, an application's requests.
  Write up to 40 rows with short results, and nothing random or dependent on the clock. Each row is
  the smallest call that a reader can paste, with literal arguments and no label in words.

  Your shell has the code after the change. Do not run the tests or the probe there: you are shown
  the results of your answer, and can then send another.

probeForm: >-
  the probe in a fenced block that names its language, even if you expect no difference.

nextProbe: >-
  These rows are kept. Send a probe with only new rows if it can reach an uncompared line through
  today's interface, correct a mistake, test a further suspicion, or show a regression with a much
  smaller input. Otherwise answer `none`.

ballotTask: >-
  You maintain this repository. The numbered calls were run before and after a change, and their
  results differ. Judge each by what the description asks for, and by the tests and documentation
  that come with the change. A regression stops the merge, so report one only if the author, on
  seeing it, would correct the change. Your shell has the code after the change.

ballotForm: >-
  asked: 1-3 - halves now round up

  harmless: 4 6 - only the wording of an error differs

  regression: 7 5 - src/round.js:12 - round(null) gave 0 and now throws; the description is only
  about halves


  asked: a result of the kind that the change sets out to give, also for inputs that it does not
  name. A test that the change rewrites so that it avoids a call does not ask for that call to
  fail; the description, the changelog or a test that expects the failure would.

  harmless: no real caller would make the call or mind the difference. It uses internals or a type
  that the interface excludes, its result was an accident or a fault before, or no way to make the
  change could avoid it.

  regression: a call that users may well make had a right result, and now has a worse one, although
  the aim of the change could be met without that.

  Every number needs a verdict. Put calls on one line only if they differ in the same way for the
  same reason, with the clearest small call first. For a regression, name the changed line that
  causes it, and tell a reader who sees only that first call why the change does not ask for it.
