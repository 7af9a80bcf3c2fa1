# How any agent states what a change leaves undone.

state: >-
  If users will meet a limit of the change that is no fault, such as a case that it does not cover or
  a step that they must take themselves, or if a part of it could not be tested here, say so before any
  edits, in at most 25 words on one line:
  `limitation: Durations in weeks are still refused.` A maintainer reads it. Most changes have none.

lift: >-
  The limitations of the version that you hand in stay listed, so do not repeat them. Withdraw one that
  no longer holds, or such a surprise, with `lifted: its sentence`.

listed: >-
  Your vote is counted. The pull request lists these limitations already. Answer with a line
  `limitation:` only for what they do not say, or with `limitation: none`.
