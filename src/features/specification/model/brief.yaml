# What the form of a brief says about the sections of a specification.

sectionsRule: >-
  Give each unit or part a line such as `sections: 2.3, 2.5.1, 4-6` with the sections of the
  specification that it implements or must know, their examples included. An id includes its
  subsections and the introductions above it, and a section may serve several units. The unit's
  authors are shown that text, in full up to {{unitCharsMax}} chars. They can look up as much again,
  so never give a section to another unit only to make room. Its requirements become the unit's. So
  do not restate it in does or as a must, and do not list the document under context. Give examples
  to a unit after which they can run. Introductions count toward the limit: 2.3.1 also costs the
  chars of 2 and 2.3 themselves, once a unit. {{coverage}} To read sections, request `READ §2.3`.

coverageOfRun: >-
  Every section with requirements (req.) needs a unit, or else a line such as `unassigned: 7, 8.2 =>
  why it needs no work here`.

coverageOfUnit: >-
  A unit without that line keeps all sections of the outline.
