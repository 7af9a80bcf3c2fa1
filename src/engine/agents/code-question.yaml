# What an author of code is told in special cases.

# Added to the task where an elected change was given up.

startOver: >-
  The earlier change was given up, and is not in the code. Take from it what is sound, and avoid
  what made it fail.

# The same for a solver whom an earlier release asked to answer a review.

reviewed: >-
  The earlier change is already in the code. Edit only what the review comments ask; if that is
  nothing, write `ANSWER as it is`.

# A section for an issue that speaks of workflows.

workflows: >-
  If the unit needs a change to a workflow file, send that edit with the others. It will be refused,
  and handed to a maintainer as a patch.

# Added to the task of a solver whose early solution came before a plan or a person's answer.

earlySolution: >-
  Your draft was written for the whole issue, before all of this was known. It is not in the code:
  take from it what fits.
