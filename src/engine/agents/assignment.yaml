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
