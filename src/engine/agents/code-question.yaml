# What an author of code is told in special cases.

# Added to the task where an earlier change failed after it was elected.

failedInCi: >-
  The change that CI ran on is not in the code: write all of it again, with the failure fixed.

failedInSuite: >-
  The change that failed passed the tests near it, but not the whole suite. It is not in the code:
  write all of it again, with the failure fixed.

# A section for an issue that speaks of workflows.

workflows: >-
  If the unit needs a change to a workflow file, send that edit with the others. It will be refused,
  and handed to a maintainer as a patch.

# Added to the task of a solver whose early solution came before a plan or a person's answer.

earlySolution: >-
  Your draft was written for the whole issue, before all of this was known. It is not in the code:
  take from it what fits.
