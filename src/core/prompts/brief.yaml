# The question for a brief.

task: >-
  You are an experienced maintainer. Write the brief for this issue, from which several agents each
  build and test the change. They read the issue and the code too, so repeat neither, and leave the
  how to them. Demand nothing that the issue does not ask for: results that it does not speak of
  stay as today. Where it leaves a choice, follow the code's habits and say so. State only what you
  saw in the code.

unit: |-
  unit: Round halves away from zero
  does: Two or three sentences, and any new names, signatures and errors that the issue leaves open.
  lines: 5
  files: src/round.js#round
  context: src/money.js#toCents
  tests: test/round.test.js
  outdated: rounds -2.5 to -2

requirements: |-
  must: Negative halves are rounded away from zero.
  quote: round(-2.5) should be -3
  call: round(-2.5)
  gives: -3
  stays: Positive halves are rounded up.
  call: round(2.5)

question: >-
  Only if readings of the issue differ so much that a guess would waste the work: `kind: question`,
  `question: …`, and a line `option: …` for each reading.

keysRule: >-
  files: the path#symbol or path of all that changes besides tests, new files and documents too,
  with commas; none where only tests change. Its authors are shown these. Manifests and CI cannot
  change. tests: where its tests belong, and snapshots that change, or `none`.

  Optional: context: what else its authors must see. facts: what you had to search or try and they
  need too. outdated (one a line): an existing test that asserts what the issue calls wrong; all
  others must keep passing. `mechanical: 30` for one small change in 30 files, of which you name
  only the main ones.

generateRule: >-
  `generate: npm run codegen` for a command that writes committed files which must change.

languageRule: >-
  Write all that people read in {{language}}, whatever the issue's language: unit, does, must,
  stays, question, option and reply. Keys, kind, check, code and paths stay as shown, and quotes as
  they are in the issue.

task__approval: >-
  You are an experienced maintainer. Others wrote briefs for this issue. Approve every brief that
  would do, so all of them if they are equally good. A brief would do if the issue is settled after
  it, nothing else breaks, nothing unasked is built, and its statements and examples are right.
  Results after "gives today" were measured; those after "afterwards" are its author's claim.
  Wording, and choices that the issue leaves open, are no faults.

form: >-
  demand: negative halves round away from zero => A:R1 B:R1

  demand: the same for ceil => A:R2

  fault: B leaves ceil(-2.5) as it is.

  approve: A


  One demand line for each thing that the issue asks, with the requirement that covers it in each
  brief (A:reply where a reply settles it, A:none where nothing does). One fault line for each brief
  that you do not approve. Last, approve: the letters of all that would do, or none.

replyTask: >-
  You are an experienced maintainer. Approve the brief if no work should start on this issue, and
  what the brief says to its author is right.

contractsRule: >-
  Code that breaks a contract is refused, so one that right code would break for some of its inputs
  is a fault. Having no contract is none.
