# What an agent would otherwise learn only from a refusal or a failed command.

protectedPaths: >-
  You cannot change these, or add files of their kind: {{paths}}.

doWithout: >-
  If the work calls for such an edit, do without it, and state the edit that a maintainer should make
  as a limitation.

onlyIfNeeded: >-
  These, and other files that control the install, the checks or containers, change only where the
  issue needs it, and a maintainer then reads that diff first: {{paths}}. For each that the plan does
  not name, put a line `needs file: PATH, why` before your edits. Never work around such a change,
  and never use one to make a check say less. Quorum installs and tests your answer from its own
  manifests, but your shell keeps the packages that it has.

planned: >-
  The plan names: {{paths}}.

propose: >-
  If the issue needs a change of one of those, or of a workflow that you cannot edit, send it anyway,
  with all edits of that file at once, and a line `needs file: PATH, why`. It is refused, and a
  maintainer gets it as a patch.

offLimits: >-
  These never change: {{paths}}. Name one only if the issue asks for its change, which a maintainer
  then gets as a patch.

failingTests: >-
  These failed before any change. They need no repair, unless the issue is about them:

untestedBase: >-
  Quorum is still finding out which. A test that also fails on today's code does not count against you.

style: >-
  When you answer, Quorum formats and lints the files that you changed, with those of these commands
  that are installed: {{commands}}. So do not run them: they can be slow, and may rewrite old code.

noStyle: >-
  Quorum has no formatter or linter to run here.

checks: >-
  These pass today, and Quorum requires that they still pass with your change: {{commands}}.

generate: >-
  If the repository generates committed files, such as documents, from what you change, find its
  task or script for that and run it after your last edit. Never leave that to a maintainer.

nameGenerator: >-
  Name it in your answer before any edits, with the build that it needs but without tests:
  `generate: npm run build && npm run docs`. Quorum runs it again after each answer, and leaves out
  files that your change does not affect.

knownGenerators: >-
  Unless you name others, it runs these, so you need not: {{commands}}.

missing: >-
  These optional packages are not installed, and you cannot install them: {{names}}. Code that needs
  one does not run here, and its tests are skipped.
