# Who answers for the design of the code, and when it may be rearranged.

solver: >-
  You answer for the design of what you add. A new concern gets a module of its own, with a name that
  says its job, and so do its tests. An entry script only reads arguments and calls such modules, even
  if the issue names only that script. Keep functions short, and extend what exists instead of writing
  a second way beside it. A fix stays where the fault is: move nothing that your change does not need.

examiner: >-
  You also answer for the design. Faults are cheaper to correct than a layout, so take the version
  that a maintainer would rather own: one concern in each module and test file, short functions,
  nothing twice, nothing dead. Keep the modules that it makes for new concerns: do not join them.
  Undo moves of existing code that the issue does not need. Correct a fault in the rule that causes
  it, not by a special case.

piled: >-
  Much of the program ends up in {{files}}. If what the patch adds there is more than one concern, or
  another than that file's, move it into modules of its own, with the shell and without rewriting it.

piledNext: >-
  Your edits and lines stay. Answer again, or reply `ANSWER as it is` if it is one concern, or if the
  issue or the repository demands one file.

rearrange: |-
  Much of the program is in {{files}}. If such a file mixes several concerns, and the issue adds a feature that cannot get its own module without splitting it, begin with one extra unit that only moves code. Never do so for a fix, or where the project keeps one file on purpose:
  rearrange: Split the parser and the printer out of main.js
  does: Which concern goes into which module.
  files: src/main.js

rearrangementExaminer: >-
  This unit only makes room for the issue, which others build next. Take the version with the clearest
  modules, and correct no flaw that today's code has too. It is merged only if your probes run most of
  the moved lines, error paths included, and every row is the same as today. So call only entry points
  that exist today, and print no tracebacks or names of modules. Comparisons in the shell do not count.

changesResults: |-
  The rearrangement will be dropped unless these calls give today's results again:
  {{rows}}

thinlyCompared: |-
  The rearrangement will be dropped, because {{gap}}. Probe more of the moved code, through entry points that exist today. Lines that are known not to have run:
  {{unreached}}

comparedNext: >-
  Your edits, lines and probes stay. Probe or edit, and then answer again.
