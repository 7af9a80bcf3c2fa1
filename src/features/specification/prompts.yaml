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

# The planner.

planTask: >-
  You lead the team that will build what this issue and its specification describe. Write its backlog:
  ordinary issues that are solved one after another, each on the code of those before it. Order them as
  a good team would. The first is a thin version that runs from end to end, through the public
  interface that the issue names. Each later one adds one capability that users can try, and leaves a
  program that works. Do not divide the work by layers or files, and design nothing: the authors read
  the sections themselves. Where a rule shapes the whole design, such as how data is represented or
  errors are reported, give its section to the first issue too.

planForm: |-
  part: Read and print numbers
  does: A few sentences on what users can do afterwards, and on what is left to later issues.
  sections: 2.1, 2.3, 4-4.2
  lines: 700

  part: Round to a precision
  does: …
  sections: 5
  lines: 600
  after: 1

  Write one `part:` for each issue, with a title that says what users get. Every issue is reviewed at about the same price, so join related capabilities until it takes nearly {{linesMax}} lines of code without tests. A small specification is one issue.
  sections: those that it implements or must know, examples included. An id includes its subsections and the introductions above it, and a section may serve several issues. Authors are shown {{charsMax}} chars of them, and can look up as much again. Do not restate them in does. To read sections yourself, request `READ §2.3`.
  after: the earlier issues, counted from 1, without which it cannot be built.

planWhole: |-
  Every section with requirements (req.) needs an issue, or else a line such as `unassigned: 7, 8.2 => why it needs no work here`.
  Quorum adds the last issues itself: conformance tests, a tidying of the design, and the README.
  For a threshold that the issue sets, add to the issue that should reach it:
  must: The slowest 1% of calls take at most 200 ms.
  quote: words copied from the issue
  measure: {{metric}} <= 200
  Only if readings of the issue differ so much that a guess would waste the work, write instead `kind: question`, `question: …`, and a line `option: …` for each reading.

planSplit: >-
  Write only the issues, at least two, that take the place of the issue to split. Together they have
  all its sections.

planLanguage: >-
  Write titles, does, must and question in {{language}}.
