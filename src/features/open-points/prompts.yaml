# What examiners and voters are told about the points that a brief calls open.

open: >-
  Left open by the issue and unanswered, so no reading is a fault. List the patch's as a decision:
  {{topic}}

numbered: >-
  Point {{number}} is left open by the issue and unanswered, so no reading is a fault. List the patch's
  as a decision, with a further line `point: {{number}}`. Add the letter of the reading below that
  it takes, if there is one: {{topic}}

answered: >-
  Answered by the maintainer, so it is no decision, and any other result is a fault: {{topic}}
  {{answer}}
