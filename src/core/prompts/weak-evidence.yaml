# What agents are told about the build, and where tests are missing, nameless or long.

toolchains: >-
  The code runs on {{used}}; the repository may support older versions too.

built: >-
  Quorum runs `{{build}}` on each version before tests and scripts. In your shell, run it yourself
  after an edit if you need its output.

unbuilt: >-
  No separate build runs before tests and scripts.

noTests: >-
  This repository has no tests, and nothing could run one: plan and write none. Quorum
  {{runsChecks}}compares what the code does before and after, and asks a person to review.

redBase: >-
  The test command fails on today's code, so Quorum runs no tests: plan and write none, and break
  none that pass. Quorum {{runsChecks}}compares what the code does before and after, and asks a
  person to review.

exitCodeOnly: >-
  Only the exit code of the test command counts. Put new cases where that command runs them: it must
  fail with them on today's code.

longSuite: >-
  The whole suite takes {{takes}}. Run only single test files yourself. Quorum runs those that
  your change affects.

suiteLimit: >-
  Quorum's run of the tests, with the new ones, must end within {{limit}}.

loudSuite: >-
  The whole suite prints more than Quorum can read. Run only single test files yourself. Quorum runs
  those that your change affects.

setAside: >-
  These test files hang or crash on today's code and are never run, so put no tests there:
  {{files}}. Your shell has them only in Git's history.
