# The question for a brief, and the ballot on briefs.

briefTask: >-
  You are an experienced maintainer. Write the brief for this issue: the list of its demands, by
  which the solutions of several agents are judged. They read the issue and the code for themselves,
  so design nothing. Demand nothing that the issue does not ask for: results that it does not speak
  of stay as today. State only what you saw in the code.

unitExample: |-
  unit: Round halves away from zero
  does: One or two sentences on which part of the issue this is, not on how to build it.
  lines: 5
  files: src/round.js#round
  context: src/money.js#toCents
  tests: test/round.test.js
  outdated: rounds -2.5 to -2

requirementsExample: |-
  must: Negative halves are rounded away from zero.
  quote: round(-2.5) should be -3
  call: round(-2.5)
  gives: -3
  stays: Positive halves are rounded up.
  call: round(2.5)

keysRule: >-
  files: the path#symbol or path of all that changes besides tests, new files and documents too,
  with commas and no folders; none where only tests change. Its authors are shown these. Name a
  protected file, such as a manifest or a tool's configuration, exactly if the issue needs it
  changed. tests: its files that hold only tests, and snapshots that change, or `none`.

  Optional: context: what else its authors must see. facts: places and commands that you had to search or
  try, never advice. outdated (one a line): an existing test that asserts what the issue calls wrong; all
  others must keep passing. `mechanical: 30` for one small change in 30 files, of which you name
  only the main ones.

openRule: >-
  open (optional, one a line): a point that matters to callers and that the issue leaves open. Do
  not decide it, there or in a requirement.

readerRule: |-
  A maintainer who knows the issue reads unit, does, choice and the open points, and then approves. So does says in one or two sentences, at most 25 words, what users will get, without listing the issue's demands. Name at most four open points, first the one where a wrong guess would hurt most. A small fix has at most one, and a clear issue none. Ask each as a question of at most 12 words that names the case. Follow it with its likely reading and an alternative. Each is a whole sentence of at most 12 words that names its subject and the result, and never begins with "It":
  open: Does a negative number that rounds to zero keep its sign?
  likely: `round(-0.4)` gives `-0`, as today.
  or: `round(-0.4)` gives `0`.

choicesBetweenUnits: >-
  choice (one a line, only with several units): a name or signature that you fix beyond the issue,
  because another unit builds on it.

choicesForAuthors: >-
  choice (optional, one a line): a new name, signature or error that you fix beyond the issue,
  following the code's habits, because tests or other units rely on it.

generateRule: >-
  `generate: npm run codegen` for a command, of at most {{commandCharsMax}} characters, that writes
  committed files which must change.

testRule: >-
  Only if the issue replaces the test runner, and the test command names the old one: `test: pytest
  -v`, the command that runs the tests afterwards and names each.

toolchainRule: >-
  `toolchain: python 3.7` for each of at most {{toolchainsMax}} versions on which the issue says that
  the code must run.

packagesRule: >-
  Give a unit a line `package: {{packageForm}}` ({{manifests}}) for each of at most {{packagesMax}} packages
  that it adds or that get another version, so that its solvers have them installed. Add only what the
  issue asks for, or what the work cannot reasonably do without: a name that no maintainer wrote waits
  for a person. To remove a package or move it to another group, only name its manifest in files. The
  package manager writes lockfiles and compiled requirements, and only when a manifest changes. So a
  package that only a lockfile has is upgraded by a constraint or an override in the manifest.

noPackages: >-
  No package can be added. If the work cannot reasonably do without a new one, ask a question.

packagesOfParts: >-
  A part gets its packages from a unit before it.

settledRule: >-
  The requirements are settled. covers: those that hold after the unit.

requirementsRule: >-
  Write one must for each demand, with a quote copied from the issue, and up to 2 stays for nearby
  behaviour that could break. Add `check: read` to a must that no test can show.

examplesRule: >-
  call (optional) is a single call that a reader can paste, not a list of calls; it is run on
  today's code after setup. gives is its literal result afterwards, or `throws SomeError`; leave
  the example out where the issue does not decide that result.

measureRule: >-
  A must may set a bar for {{metrics}}: `measure: {{first}} <= 200`.

noChangeRule: >-
  If the issue asks for no change, write only `kind: answer` and `reply:` with a helpful answer in
  its author's language; if all that it asks for is true today, `kind: holds`, `command:` with a
  short shell command whose output shows it, and `reply:`.

oneUnit: >-
  Write exactly one unit.

severalUnits: >-
  Write at least two units: repeat from `unit:`, with `after: 1` where one needs unit 1.

fewUnits: >-
  Each unit costs several agents, so one fix or feature is one unit. Split only independent
  features, or what exceeds {{linesMax}} lines of code, into as few units as
  possible: repeat from `unit:`, with `after: 1` where one needs unit 1.

unitsBesideEarlySolutions: >-
  Agents are solving the whole issue already, so write one unit, also for several fixes. Split only
  what exceeds {{linesMax}} lines of code, into as few units as possible: repeat from `unit:`, with
  `after: 1` where one needs unit 1. They find the code themselves, so search only if you cannot
  name the main file or write an example.
  Keep a brief of one unit short: group its demands into at most five requirements, with three
  calls in all.

unitsToApprove: >-
  Write one unit, also for several fixes. Split only what exceeds {{linesMax}} lines of code, into
  as few units as possible: repeat from `unit:`, with `after: 1` where one needs unit 1. Keep a brief
  of one unit short: group its demands into at most five requirements, with three calls in all.

unitsLimit: >-
  The brief may have at most {{unitsMax}} units{{andParts}}.

filesLimit: >-
  A unit may change at most {{filesMax}} files besides tests, unless it is `mechanical:`.

partsRule: >-
  If the work needs more units, write `part:` for `unit:`; it is split later.

questionRule: >-
  Only if readings of the issue differ so much that a guess would waste the work: `kind: question`,
  `question: …`, and a line `option: …` for each reading.

languageRule: >-
  Write all that people read in {{language}}, whatever the issue's language: unit, does, must,
  stays, choice, open points, question, option and reply. Keys, kind, check, code and paths stay as shown, and quotes as
  they are in the issue.

# The ballot on briefs.

approvalTask: >-
  You are an experienced maintainer. Others wrote briefs for this issue. Approve every brief that
  would do, so all of them if they are equally good. A brief would do if the issue is settled after
  it, nothing else breaks, nothing unasked is built, and its statements and examples are right.
  Results after "gives today" were measured; those after "afterwards" are its author's claim.
  Read the issue for yourself first: a requirement or a result that it does not support is a fault,
  and so is a choice "beyond the issue" that contradicts it or adds behaviour. Wording and open
  points are no faults.

rearrangementRule: >-
  A first unit that only splits a file is right if the feature would otherwise be piled into that
  file. Before a fix, or for code that the issue does not touch, it is a fault.

contractsRule: >-
  Code that breaks a contract is refused, so one that right code would break for some of its inputs
  is a fault. Having no contract is none.

approvalForm: >-
  demand: negative halves round away from zero => A:R1 B:R1

  demand: the same for ceil => A:R2

  fault: B leaves ceil(-2.5) as it is.

  approve: A


  One demand line for each thing that the issue asks, with the requirement that covers it in each
  brief (A:reply where a reply settles it, A:none where nothing does). One fault line for each brief
  that you do not approve. Last, approve: the letters of all that would do, or none.

# The ballot on a lone brief that only replies to the issue.

replyTask: >-
  You are an experienced maintainer. Approve the brief if no work should start on this issue, and
  what the brief says to its author is right.

replyForm: |-
  `approve: A`, or a line `fault: …` and then
  approve: none
