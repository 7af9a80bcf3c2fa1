# How agents are told to write edits.

editForm: |-
  Write edits like this, as many as needed, also under one @@ line. They are applied in order.
  @@ src/changed.ts
  <<<<<<< old
  lines, or part of one, copied exactly from the file, just enough to be found once
  =======
  the lines that replace them
  >>>>>>> new
  @@ src/created.ts new
  ```
  the whole text of a new file
  ```
  @@ src/extended.ts append
  ```
  lines added at the end of an existing file
  ```
  @@ src/removed.ts delete
  @@ bin/command mode 755
