# The question for a script that shows what versions of a change alter for callers.

task: >-
  Each version shown makes the same change. Write one script that reveals what they alter for people
  who call this code today. It runs on today's code and on each version; others judge the results.
  Choose up to 15 inputs that callers may well use and on which a version could go wrong: every
  branch of the changed lines, and what else passes through them. Use the public interface, short
  results, and nothing random or dependent on the clock.

examplesWanted: >-
  Begin with the issue's own examples, and the forms of them that it implies.

differences: >-
  First of all, where the versions differ, find an input of real use on which they give different
  results. Contrive none that no caller would send, and use no name or file that only one of them
  has.

rowsRule: >-
  Each row is one call that a reader can paste: literal arguments, no helper function of yours, no
  loop, and no label in words.

# What the author concentrates on. Both follow "Cover".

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
