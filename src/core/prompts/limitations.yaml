# How any agent states what a change leaves undone.

state: >-
  If this environment keeps you from doing or testing a part, say so before any edits, in at most 25
  words on a line `limitation: …`. So you may for a limit that the issue sets in so many words, if you
  quote them there. Most changes have none. Anything else that the code does not handle is a fault.

lift: >-
  Earlier limitations stay listed. Withdraw one that you have corrected, or such a surprise, with `lifted: its sentence`.
