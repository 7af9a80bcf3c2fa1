# What agents are told of reviewers' remarks, and the notes with which authors answer them.

remarksRule: >-
  Maintainers reviewed the change for this unit. Their review comments amend issue and unit: what a
  comment asks of the code must hold, and a question alone asks for no change. What they ask of
  tests concerns only those who write tests.

revisionRule: >-
  The change that they reviewed is already applied to the files that you see. Edit only what the
  comments ask of your files; if that is nothing, write `ANSWER as it is`.

notesForm: >-
  First one line for each review comment, which its author will read: what you changed for it, the
  answer to its question, or why you changed nothing. Claim only what your edits do.

  COMMENT 1: Renamed `n` to `count`.

  COMMENT 2: Left as it is: callers pass null here.
