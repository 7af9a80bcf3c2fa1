# What agents are asked when the whole program is verified.

wholeNote: >-
  After the last unit, Quorum itself tests the whole program, removes repeated helpers and dead
  code, and writes README.md with examples that it runs. A brief needs no unit and no must for
  these: they count as covered. Where the issue or the specification sets a limit on speed, size or
  the like, its must says the workload and has a line like `measure: parse_ms <= 200` (any name that
  ends in the unit); Quorum measures it on the finished program. Invent no limit.

amendTask: >-
  The tests shown are already applied to the file that you edit. Reviewers found the cases listed as
  rejected wrong. Correct each as the specification says, or remove it if in doubt. Change no other
  case and no other title. Look-ups show only the specification and this file.

ballotTask: >-
  The numbered conformance tests fail on a finished program. Their author did not see its code. For
  each, find its row in the test file, work out from the specification and the issue what the result
  must be, and say which is wrong: the code or the test. What the code does or intends is no
  evidence. Look up other sections where they decide.

ballotForm: >-
  code: 1 3 - src/scan.ts: accepts a leading zero, against section 2.1

  test: 2 - section 4 allows either order


  code: the test is right, the code is wrong. One line for each cause. Start the reason with the
  source file that most likely has to change.

  test: the test is wrong, or demands what is left open. Give the reason without mentioning code.

  Every number needs a verdict. Use as many lines as you need.

structureTask: >-
  You will maintain this program for years. Its authors each wrote one part without seeing the
  others. Read all of its source, and plan the refactorings that it needs before you would accept
  it: logic, tables or constants that exist more than once, also in other words; one thing done in
  several styles; code in a file or folder where nobody would look for it; parameters and layers
  that exist only because the authors worked apart; types that let mistakes through. Behaviour,
  speed and the public interface stay as they are. Plan no features, fixes or documents, and nothing
  that is only a matter of taste.
