# What examiners and voters are told about the points that a brief calls open.

open: >-
  Left open by the issue: {{topic}}

shown: >-
  Left open by the issue: {{topic}} The maintainer was told to expect the following. Unless they
  have decided otherwise since, list any other result as a decision: {{likely}}

answered: >-
  Answered by the maintainer, so it is no decision, and any other result is a fault: {{topic}}
  {{answer}}
