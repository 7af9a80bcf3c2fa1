# Added to the task of a solver whose early solution came before a plan or a person's answer.

earlySolution: >-
  Your draft was written for the whole issue, before all of this was known. It is not in the code:
  take from it what fits, and nothing that a new package can do.
