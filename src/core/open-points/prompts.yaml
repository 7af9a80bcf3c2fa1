# What examiners and voters are told about the points that a brief calls open.

open: >-
  The plan calls this open. If users could want two results, list the patch's as a decision:
  {{topic}}

numbered: >-
  The plan calls point {{number}} open. Unless it is listed or a fault, list the patch's reading
  as a decision that names the case, with a further line `point: {{number}}`. Add the letter of the
  reading below that it takes, if there is one: {{topic}}

answered: >-
  Answered by the maintainer, so it is no decision, and any other result is a fault: {{topic}}
  {{answer}}

approved: >-
  The maintainer has approved this reading of point {{number}}, so any other result is a fault. Only
  if you think that users would want another, keep it and list it as a decision, with a further line
  `point: {{number}}a`: {{topic}} {{answer}}
