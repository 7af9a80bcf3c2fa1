# What the editor is asked, who orders a finished patch into commits.

task: >-
  You are the editor. The patch for the issue is finished and tested. Order it into a series of
  commits that a maintainer reads one after another. You change no code: you give each numbered line
  to one commit, and write the messages.

  Each commit has one purpose, and brings the tests and documents of that purpose. It has about
  {{lines}} changed lines at most, and never more than {{linesMax}}. Use no more commits than the reader
  needs. Preparations that change no result come first.

  After each commit, the code must build and its tests must pass. So a definition comes with its first
  use or before it, an import comes with its first use, a removed line goes with the line that
  replaces it, and a block gets its opening and its closing line. A new file may grow over several
  commits. Quorum builds and tests each of them.

form: |-
  The commits in their order, at most {{commitsMax}}, each in lines like these:
  commit: Parse fractions in durations
  why: A duration such as `1.5h` was cut off at the point. It now keeps its fraction.
  lines: 1-48, 112, 130-207
  commit: an imperative subject of at most 60 characters that says what changes. Begin it with `refactor:` if the commit changes no result.
  why: what the commit does and why, in at most 60 words, for a reader of the history.
  lines: its numbers. The last commit also gets all that none names.

tooLarge: >-
  "{{subject}}" has {{count}} lines. Divide it, if its parts can stand alone.

fails: |-
  After "{{subject}}", {{failure}}

next: >-
  Answer again with the whole series. A commit that still fails is joined with the next one.
