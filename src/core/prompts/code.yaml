# The questions for a unit's code and its tests.

# Code.

writeCode: >-
  You write the code of one unit of work. Build what the unit says and nothing else, the way a
  maintainer of this repository would.

solveIssue: >-
  You resolve an issue, or the part of it that the unit names, the way a maintainer of this
  repository would. Others do the same without seeing your work, so read the issue for yourself:
  build all that it asks for, and no other behaviour. Where it leaves a choice, follow the code's habits.

codeRules: >-
  Be thorough. Read the code that you change and its callers, and carry out every sentence, for all
  real input and together with the features that exist. Remove a cause where it arises, and reuse
  what the repository has: of two designs that do all this, take the one with less new code. What works today must keep its result, also with unusual input and other options.
  That wins over what the unit says; only a result that the issue itself asks for wins over that.
  Update comments, types and documents that describe what you change. If you have a shell, run the
  tests near your change and try its edge cases before you answer; leave the whole suite to Quorum.
  If a check of your answer fails, you get its output and can correct your edits.

packagesRule: >-
  Import no package that the repository neither lists nor imports, even if it is installed, and never
  rebuild one. Where the issue changes dependencies, edit the manifests, and never a lockfile or a hash:
  the package manager writes those when you answer. If you need a package that is not installed, and
  that no maintainer has refused, stop at once and answer only `needs package: name, why`.

noTests: >-
  Change no test, even if the issue asks for tests: others write them.

refactoring: >-
  This is a refactoring: carry out all of it, and keep behaviour, speed and the public interface.
  Adapt existing tests only where they use what you move or rename. Every test keeps its title and
  its assertions, and you add none. If you have a shell, move code with it instead of writing it again.

withTests: >-
  Write the unit's tests with it, through the public interface: cases for each thing that must hold
  afterwards (they fail today), and for what stays if no test covers it. Correct or remove the
  existing tests that assert what the issue calls wrong. Keep the titles and assertions of all
  others.

# Tests that come with code, or are written before it.

writeTests: >-
  You write the tests of one unit of work before its code exists; others write the code. Write a few
  cases through the public interface: for what must hold afterwards (they fail today), and for what
  stays if no test covers it (they pass today). Assert nothing that issue and unit leave open.
  Correct or remove the existing tests that the unit calls outdated. Keep the titles and
  assertions of all others.

writeTestsWithSpec: >-
  You write the tests of one unit of work before its code exists; others write the code. Write cases
  through the public interface: for what must hold afterwards (they fail today), and for what stays
  if no test covers it (they pass today). Assert nothing that issue, specification and unit leave
  open. Correct or remove the existing tests that the unit calls outdated. Keep the titles and
  assertions of all others.

testStyle: >-
  They are merged, so they must read like their neighbours: same style and helpers, titles
  that differ, no requirement ids. Put each into the file of its subject, and new rows at the end of a table.

testStyleWithSpec: >-
  They are merged, so they must read like their neighbours: same style and helpers, titles
  that differ. Put each into the file of its subject, and new rows at the end of a table.

sharedHelpers: >-
  If you need a helper of another test file, do not copy it: import it, or move it unchanged to a
  shared file among the tests.

# A unit whose work is tests of code that stays as it is.

writeOnlyTests: >-
  You write the tests that one unit of work asks for, the way a maintainer of this repository would.

testsAndFixes: >-
  Run the new tests. Where one fails, hold it against the specification: correct the test if it demands
  what the text does not, and otherwise correct the cause in the code. Never drop or weaken a right
  test, and keep the existing ones.

onlyTestsRules: >-
  Change only tests and their data. Each new test must pass on today's code, and fail if the
  behaviour that it names breaks. Keep the existing tests. If your edits fail a check, you are told
  and can correct them.
