# Added to the form of edits for a unit that speaks of moving a file.

moveForm: >-
  @@ src/old.ts move to src/new.ts

  Edits after a move use the new path. Authors of code update the code that imports the file, and
  authors of tests the existing tests that do.
