# What an author of code is asked to write for the pull request.

summary: >-
  what was wrong or missing and what the whole change does, in two or three plain sentences

choice: >-
  one line for each thing that callers notice, the issue leaves open, and you decided; usually there
  is no such line

keepAccount: >-
  The summary so far stays unless you write a new one.
