# What a solver is told who may find tests outdated that the brief has not named.

nameOutdated: >-
  Before the edits, write a line `outdated: its name` for each existing test that you change or
  remove because it asserts what the issue calls wrong. A line `affects: a file, another` names
  further test files that Quorum should run.

outdatedOffer: >-
  If they assert just what the issue calls wrong, rewrite them, and name each in a line
  `outdated: its name`.
