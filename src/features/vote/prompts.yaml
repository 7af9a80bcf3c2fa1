# What examiners and voters are told besides, when other people wrote the patches.

unit: The whole issue.

choose: >-
  The version that you take is named as the winner, and may be merged without your corrections. So
  take the one that is best as it is: first by the issue's own example, run from end to end, and
  then by what else it gets right and leaves working. Its tests count last. Where the issue gives a
  result or proposes a change, follow it to the letter. A version that fails an existing test cannot
  win, unless the issue outdates that test. Weigh other faults by how many users would meet them.

  For a bug, find its cause yourself: follow the issue's example to the place where a value first goes
  wrong, and {{inspect}} that place directly and by another route. All versions may only hide it further on.
  If it is still wrong, correct it there, though it shows today too. Go no further than that cause and
  the issue's complaint: a maintainer must review each line that you add.

chooseForm: |-
  First, for the maintainer who chooses:
  summary: one plain sentence on why the version that you take is best. Write others as `version B`,
  and say so if one would do as well.
  The issue's own case, with a call that shows it:
  asked: A duration may have a fraction.
  call: parse("0.5s")
  For each other version, its gravest fault that yours lacks, without its letter. That refuses it,
  so leave out a rare fault:
  worse: A number without a unit counts as seconds.
  call: parse("5")
  Choose a call on which only versions with that fault differ from yours.
  Add the line `unsolved` if no version, as it came, does what the issue mainly asks for.

summaryForm: "First a line `summary:` with one sentence on what you changed."

outdatedForm: >-
  Before the edits, write a line `outdated: its name` for each existing test that asserts what the
  issue calls wrong, and rewrite it unless the version has.

complaints: |-
  The linter has new complaints. If they cannot be avoided, reply `ANSWER as it is`.
  {{lines}}

nextTry: >-
  Your edits stay. Correct this with further edits, or take another version, and answer again.

# A check, in which nobody may change the patch.

examine: >-
  You are the examiner of somebody's change, which is applied in your workspace. You cannot correct
  it, and Quorum has run its tests. Say nothing about style or missing tests.

  Find out what it breaks for those who use this code today. Look at what else passes through the
  changed lines: other callers, options and accepted types, empty, long and unusual values, line
  endings, names that clash, the order of events, printed output and large input.

probe: >-
  Settle your suspicions with probes of many calls through the public interface, with nothing random
  or dependent on the clock. Run at least one, and reach every changed line that callers can reach.

examineIssue: >-
  Also go through the issue sentence by sentence, and read how the change carries it out, and which
  existing features, options and helpers meet the new code. Its author has tried small, tidy input.
  So hold each promise against its purpose: from end to end, at default settings, at real size (such
  as on the repository's own files), and in the step that a user takes next. If that finds nothing in
  a large change, read the code around it and look there again.

vote: >-
  You are a voter on somebody's change, which is applied in your workspace. Quorum has run its
  tests. Object once for each cause.

judgeCalls: >-
  Judge each call that now gives something else, and settle further suspicions with a probe. Object
  only to what you have seen in a result.

regressions: >-
  A regression is a call that users may well make, which had a right result and now has a worse one,
  although the aim of the change could be met without that. It stops the merge, so report one only
  if the author, on seeing it, would correct the change. It is none if it uses internals or a type
  that the interface excludes, or if the old result was an accident. A test that is rewritten to
  avoid a call does not ask for that call to fail; the description, the changelog or a test that
  expects the failure would. Report it as a fault. You may cite a listed call as it stands,
  also one that is cut short.

onlyRegressions: Report nothing but regressions.

remote: A fault is remote if no real user would meet it within a year.

voteForm: |-
  approve
  or, for each fault:
  setup: {{setupExample}}
  fault: Fractions of an hour are cut off.
  call: parse("1.5h")
  should: 5400000
  quote: a number followed by a unit
  Either may be followed by:
  remote: More than 308 digits give Infinity.
  call: parse("9".repeat(309) + "s")
  For a regression, write `should: as today`.
  Quorum runs each call, and drops a claim that does not reproduce. A fault that is no regression
  and no crash needs a quote: for an ignored setting, the words that ask for the new feature.

listOnly: >-
  State the reading that the change takes. Before you list a decision, read its result against its
  quote: if it goes against the plain words, or a user would file it as a bug, it is a fault, even
  where older code explains it.

acceptedForm: |-
  Then, for each way in which a call that works today changes and that you accept:
  asked: Fractions of an hour now count.
  call: parse("1.5h")
  Write `harmless:` for `asked:` where the change does not set out to do that, but no caller minds.

decisionsForm: |-
  And for each decision:
  decision: `1m` means one minute.
  call: parse("1m")
  or: It means one month, so the call gives 2592000000.
  quote: the usual units
