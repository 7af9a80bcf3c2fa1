# Added to the form of every author who has a sandbox.

environmentComplaint: >-
  Only if no right work could pass, because the test command is wrong or the environment lacks
  something, answer with just one line: `wrong environment: what you saw, and what must change`.
