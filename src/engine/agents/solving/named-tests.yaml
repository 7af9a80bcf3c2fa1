# What an author of code or tests is told about the command for its tests.

nameCommand: >-
  Before the edits, write one line `run tests: COMMAND`. It runs the new and changed tests and the few
  existing ones that the change can break, and never the whole suite. Use the repository's runner, from
  the top folder, with the option that prints each test's name. Quorum runs it with and without your code,
  and stops it after about two minutes. A patch keeps its command until you name another, so do that
  if you add or repair a test which it would not run.

nameAnother: >-
  A line `run tests: COMMAND` before your edits names the tests that Quorum runs.
