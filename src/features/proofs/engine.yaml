# What those who write briefs or proofs and those who judge on ballots are told about proofs.

brief: >-
  Statements and definitions in the prover's files are frozen: only proofs can be written. A unit of
  proofs names each theorem that it proves in `files:` as path#theorem, with the unproved theorems
  that it needs, and has `tests: none`. The prover checks its musts, so they need neither `call:`
  nor `check: read`. If the issue needs another statement or definition, write `kind: answer` and
  say that a maintainer has to commit it first.

briefWithoutTests: >-
  There is no test command: only proofs and documentation can change.

checks: >-
  Quorum runs the prover on your answer, and shows you the error if it rejects a proof. This unit
  needs no new tests.

ballot: >-
  The prover has accepted the proofs of every version, and their statements are unchanged. Judge
  only whether a version proves the theorems that are asked for.
