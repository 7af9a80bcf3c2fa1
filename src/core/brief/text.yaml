# What agents are told about a requirement, a unit, and a brief that proposes no change.

contract: >-
  Its contract, which Quorum runs on generated inputs:

choice: >-
  Fixed by the plan, beyond the issue: {{choice}}

openPoint: >-
  Left open by the issue: {{point}}

onlyTests: >-
  Only tests change. They must pass on today's code, and fail if it breaks.

generator: >-
  Quorum runs this after each answer, and adds the files that it writes: {{command}}

testCommand: >-
  With the change, Quorum runs the tests by this command: {{command}}

start: >-
  After the change, this must start the application on the port in $PORT: {{command}}

toolchains: >-
  The shell and bash probes also have these commands, without the project's packages, to check that
  the code runs on those versions; tests do not have them: {{names}}

refactoring: >-
  Adapt the imports and tests in other files too.

mechanical: >-
  A mechanical change of about {{files}} files.

newPackage: >-
  Quorum has written this into the manifest and installed it, after the brief: {{name}}. If nothing
  else has to change, write `ANSWER as it is`.

outdatedTest: >-
  Outdated test, to be rewritten with the new tests: {{name}}

answerBrief: |-
  No change is asked for. Reply to the author:
  {{reply}}

holdsBrief: |-
  What the issue asks for holds already. Reply to the author:
  {{reply}}

environmentBrief: "No work starts, because the test command or the environment is wrong.
  This brief would do if that is true:\n{{complaint}}"

questionBrief: |-
  No work starts before a person answers:
  {{question}}
