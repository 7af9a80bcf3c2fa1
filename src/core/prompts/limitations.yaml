# How any agent states what a change leaves undone.

state: >-
  If the issue itself sets a limit that users will meet, or this environment keeps you from doing or
  testing a part, say so before any edits, in at most 25 words on a line `limitation: …`. Most changes
  have none. A result that contradicts the issue, or breaks what worked, is never one: correct it.

lift: >-
  Limitations stay listed. Withdraw one that no longer holds, or such a surprise, with `lifted: its sentence`.
