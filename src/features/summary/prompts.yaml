# What an author of code is asked to write for the pull request.

summary: >-
  what was wrong or missing, what the whole change does, and how and in which file, in at most 60 plain
  words, or 40 for a small fix. Its reader knows the issue, but no other version

choice: >-
  one line for each thing that callers notice, the issue leaves open, and you decided; usually there
  is no such line

keepAccount: >-
  The summary so far stays. Write a new one, of the whole change, if it is no longer true.

laterSummary: >-
  what your edit changes, in one sentence of at most 15 words

overview: >-
  only if your edit makes the pull request's overview untrue, a new one of the same length
