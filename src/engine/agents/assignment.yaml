# What the agents of a run are told about its project and their unit.

project: >-
  The issue is about the project {{name}} in {{path}}/. Only its tests are run. Change files outside
  that folder only if you must. Paths start at the repository's top.

addedTestsStay: |-
  {{unit}}
  The tests that this pull request added stay, except where what is asked for outdates them.

wholeIssue: >-
  All that the issue asks for.

partOfIssue: >-
  Read in the issue what that takes. These of its words are this unit's:

oldProgram: >-
  A shell command that begins with the word `before` runs on the unchanged code with its old
  dependencies, in a second workspace that keeps its own /tmp and servers but no edits, and leaves
  its output in `.quorum-before.txt` in yours, so that you can compare the two programs.
