# What an author of code is told in special cases.

# Added to the task where an elected change was given up.

startOver: >-
  The earlier change was given up, and is not in the code. Take from it what is sound, and avoid
  what made it fail.

# The same for a solver who answers a review.

reviewed: >-
  The earlier change is already in the code. Edit only what the review comments ask; if that is
  nothing, write `ANSWER as it is`.
