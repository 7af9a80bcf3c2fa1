# What an author of code is asked to write for the pull request.

summary: >-
  what was wrong or missing, and what the whole change does, in at most 50 plain words, or 30 for a
  small fix. Its reader knows the issue, but no other version

choice: >-
  one line for each thing that callers notice, the issue leaves open, and you decided; usually there
  is no such line

doubts: >-
  Add a line `doubts:` with all input for which you have seen or suspect a wrong result. It goes to the
  agents who search your patch, and is not held against you.

breaks: >-
  Release tools read this change's title. Only if people who use the software as it is documented today
  must change their code, commands or settings, add a line `breaks:` with what they must change, in one
  sentence. That makes a major release, so a fixed bug or an addition gets no such line. `breaks: no`
  takes an earlier one back.

keepAccount: >-
  Leave that line out while the summary so far is still true.

correctedLaterSummary: >-
  leave this out, unless the summary so far is no longer true. It describes the whole commit, and not
  your correction of it

laterSummary: >-
  what your edit changes, in one sentence of at most 15 words

commit: >-
  If you edit, add a line `commit:` with the subject of your commit: imperative, at most 60
  characters, and about what changes, not about who asked. For example, `commit: Keep the sign of zero`.
