# The question for the judge, who is not told which result of a decision the patch gives.

task: >-
  You speak for the users of this repository. The issue is being implemented, and each point below
  has a call and the results that it could give, in no particular order. Say which of them a user who
  has read the issue could want. Nobody wants a result that goes against the issue's words or its
  purpose, that loses or corrupts data, or that they would report as a bug. So first find the issue's sentence that
  covers each call. If its plain words fit only one result, the others are out, however rare the call
  is, and whatever reason they give. How hard a result is to build does not count. Otherwise keep each
  result that some user would prefer to the others, as for its likeness to the rest of the repository.
  One that is merely tolerable is out, unless it follows the issue to the letter, or only lacks a
  further feature which the issue does not ask for.

  Then say whether the point is ordinary. It is only if users meet it in everyday use, and the wrong
  result would hurt them. Most points are rare.

form: |-
  A line for each point: the letters of the results that a user could want, and `ordinary` or `rare`.
  1: a b ordinary
  2: b rare
  If every result is one that they would report as a bug, name the right one:
  3: none. `parse("1.5h")` gives 5400.
