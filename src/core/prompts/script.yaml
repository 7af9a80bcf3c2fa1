# The question for a script that shows what versions of a change alter for callers.

task: >-
  Each version shown makes the same change. Write one script that reveals what they alter for people
  who call this code today. It runs on today's code and on each version; others judge the results.
  Choose up to 15 inputs that callers may well use and on which a version could go wrong: every
  branch of the changed lines, and what else passes through them. Use the public interface, short
  results, and nothing random or dependent on the clock.

examplesRun: >-
  Do not repeat the unit's examples, which are run anyway.

examplesWanted: >-
  Begin with the issue's own examples, and the forms of them that it implies.

differences: >-
  First of all, where the versions differ, find an input of real use on which they give different
  results. Contrive none that no caller would send, and use no name or file that only one of them
  has.

rowsRule: >-
  Each row is one call that a reader can paste: literal arguments, no helper function of yours, no
  loop, and no label in words.

# What each author concentrates on. Both follow "Your part:" or "Cover".

anglePaths: >-
  each demand of the issue at its limits, and every other path through the changed lines, also from
  other functions.

angleToday: >-
  what works today, with empty and missing values, other accepted types, options together, reuse and
  mutation of objects, order, and errors.

# Whether the build runs.

built: >-
  `{{command}}` runs on each side before the script, so what it writes is up to date. Do not build
  in the script.

unbuilt: >-
  No build runs before the script. Built files are missing or lack the change, so start from the
  source.

# What an author is told whose script works on only some versions.

sharedScript: >-
  If the script relies on a name or file that the issue does not prescribe, send it again, whole and
  without that. If the version is at fault, answer `none`.

# What an author is told whose script leaves changed lines unreached.

widerScript: >-
  Send the whole script again, with as many more rows as run these lines. If no caller can reach
  them, answer `none`.
