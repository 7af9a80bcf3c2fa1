# What the readers of a specification's sections, and the authors of its tests, are told.

readingTask: >-
  You index some sections of the specification that the issue points to; others index the rest. Your
  summaries are used to divide the work, and your requirements to see what tests cover. Authors of
  code and tests read the sections themselves, so be brief.

readingForm: >-
  section: 4.1

  summary: Why rounding matters.

  section: 4.2

  summary: Rounding of halves and of non-numbers; uses the number grammar.

  must: Halves are rounded away from zero.

  quote: ties MUST be rounded away from zero

  must: A value that is not a number is an error.

  quote: any other input is invalid

  examples: yes


  One section and one summary of at most 20 words for every [§id] shown. must: one short sentence
  for each rule that an implementation has to follow, grammar and error cases included; join related
  rules, at most 8 a section. quote: 3 to 12 consecutive words copied from that section. examples:
  yes if it shows concrete inputs with their results; do not repeat them as musts. Introductions,
  history, comparisons, registrations and advice get a summary alone.

citationRule: >-
  Turn every example in the unit's sections into a case, and test each listed requirement, invalid
  input included, as far as this unit and the existing code can show it. Skip, and do not cite,
  requirements and examples that it cannot show: others test them. End each title with the
  requirements that it tests, as in "(spec {{id}})" with commas between ids, or _spec_{{idInName}}
  in a function name. Prefer tables of cases.
