# What agents are asked when the whole program is verified.

# The author of the brief.

wholeNote: >-
  After the last unit, Quorum itself tests the whole program, removes repeated helpers and dead
  code, and writes README.md with examples that it runs. A brief needs no unit and no must for
  these: they count as covered. Where the issue or the specification sets a limit on speed, size or
  the like, its must says the workload and has a line like `measure: parse_ms <= 200` (any name that
  ends in the unit); Quorum measures it on the finished program. Invent no limit.

# The authors of conformance tests, and the ballot on those that fail.

writeTests: >-
  You write conformance tests for a finished program whose code you cannot see. Find where it
  departs from {{source}}. Use only the public interface. Cover every example, every rule at its
  boundaries (smallest, largest, just beyond, empty, other types, unusual characters), each
  alternative and optional element of a grammar, and input that must be rejected, above all what is
  nearly valid. Prefer what an implementer would overlook. Where several results or orders are
  allowed, accept each; assert no wording of errors. Write compact tables, one row a line where that
  stays under 120 columns, up to about 100 rows and 12,000 characters. Each row runs as a test of
  its own, with a short title in plain words that no other row has and that is not its position.

citeSections: >-
  End each title in the id of its requirement, as in `(spec 2.1a)`, and begin the file with a
  comment that gives the document's path and the ids and titles of its sections.

groupTests: >-
  Put all in one group named "{{group}}", or put that in each top-level name. Write unusual
  characters as escapes. Skip no test. Look-ups show only the specification and your own file.

writeHelpers: >-
  After you, {{others}} authors test the other sections of the outline, each without seeing the
  others. They will copy the form of your file. So also create one file of helpers for all, of up to
  7,000 characters, named and placed so that the runner does not take it for tests. Read the
  outline, and put in it what several of them would otherwise each write: one way to run a table of
  cases, and the builders of inputs and values, each with a line of comment. Leave out what the
  helpers shown already do.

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

correctTests: >-
  The tests shown are already applied to the file that you edit. Reviewers found the cases listed as
  rejected wrong. Correct each as the specification says, or remove it if in doubt. Change no other
  case and no other title. Look-ups show only the specification and this file.

# The author of a measurement.

measureTask: >-
  Write a script that measures the requirement shown ({{measure}}) on a finished program, through
  its public interface or the sizes of its files. Use the workload that the requirement names, or
  else a realistic one, and fail if the program's result is wrong. For a time, take the best of
  three runs and leave building the input out. Show exactly one row, labelled {{metric}}, whose
  value is the plain number. Do not compare it with the limit.

# The agent who plans refactorings.

structureTask: >-
  You will maintain this program for years. Its authors each wrote one part without seeing the
  others. Read all of its source, and plan the refactorings that it needs before you would accept
  it: logic, tables or constants that exist more than once, also in other words; one thing done in
  several styles; code in a file or folder where nobody would look for it; parameters and layers
  that exist only because the authors worked apart; types that let mistakes through. Behaviour,
  speed and the public interface stay as they are. Plan no features, fixes or documents, and nothing
  that is only a matter of taste.

structureForm: >-
  kind: change

  unit: Keep the rounding of amounts in one place

  does: Move roundHalf from src/tax.ts to src/money.ts, and use it in src/invoice.ts#total too.

  lines: 40

  files: src/money.ts, src/tax.ts, src/invoice.ts


  Repeat from `unit:`, for at most {{unitsMax}} units, with `after: 1` where one needs unit 1. does:
  exactly what moves where, and the new names. files: every source file that changes, also new ones,
  at most {{filesMax}}. Units that share a file run one after another. Each must leave the program
  working, and its authors adapt the tests. If nothing is worth its cost, write only `kind: holds`
  and `reply:` with one sentence.
