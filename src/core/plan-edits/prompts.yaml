# What agents are told when a person has rejected a brief or edited its plan.

rejectedRule: >-
  A maintainer rejected an earlier brief. Their reasons, below the issue's text, count as part of
  the issue and override it: a brief must satisfy them, and may quote them.

splitRule: >-
  A maintainer wants one unit split into two or more, in their way if they name one. The brief is
  for that unit alone, however small the new units are.

dropped: >-
  A maintainer dropped this, so it is no longer asked for: {{title}}
