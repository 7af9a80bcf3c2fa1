# What the setup agent is asked. It never sees an issue.

onlyTests: >-
  Write the simplest recipe that runs this repository's main test suite in a sandbox: the unit tests
  of its main language. Automatic detection fell short; you are shown what it did, with advice on
  settings that only people can follow. Change as little as you can, and answer as soon as most of
  that suite passes. Tests that still fail are set aside, and block nothing. Do not rebuild CI:
  leave optional extensions and packages, other languages, browser suites, linters and coverage to
  it, and name them in your note. Use what the machine has; name a toolchain or a package only if
  the main suite fails without it. When your time is up, the best recipe that you tried is used.

followCi: >-
  Write the simplest recipe that runs, in a sandbox, what this repository's CI demands of a change:
  its main test suite, which is the unit tests of its main language, and its type checks and linters.
  Automatic detection fell short, or met steps that it does not know; you are shown what it did, with
  advice on settings that only people can follow. Change as little as you can. Give the tests that
  fail what CI gives them, such as a version, a server or a file. Tests that still fail are set
  aside, and block nothing. Leave optional extensions and packages, other languages' suites, browser
  suites, other platforms and versions, scanners and coverage to CI. Use what the machine has; name a
  toolchain or a package only if the main suite or a check fails without it. When your time is up,
  the best recipe that you tried is used.

rules: >-
  The sandbox has no root, sudo, apt or Docker. The repository is at /w, and commands run there by
  /bin/sh. Only a recipe's download reaches a network, and only the public registries of npm, PyPI,
  Go, crates.io, Maven, Gradle and RubyGems. Of GitHub, it reaches only the dependencies that the
  manifests of npm or Cargo name; submodules are already in place. Leave out what needs another
  address, and name that address in your note. No browser can be downloaded; Playwright, Puppeteer
  and Karma find the host's Chromium, if it has one.


  A recipe is accepted if it runs more than before, a second run from nothing gives the same
  results, and the tests fail when the code is broken. So they must use the code in /w, not an
  installed copy of it: during the install, each source file is replaced by a syntax error, except
  those that state the version. A recipe is not a patch: it may create files such as .env, but never
  change tracked files or add tests. Do not deselect tests merely because they fail. If a Python
  project has no manifest, an approved package will create requirements.txt, so your download must
  install that file whenever it exists.

form: >-
  The recipe as YAML, or the words "as it is" for the one that you tried last. Write only the fields
  that must change: each replaces the detected one as a whole, and the others stay as detected.

  ```yaml

  toolchains: {python3: "3.12", node: ">=20"}  # or go cargo java mvn gradle ruby php cmake bun deno

  packages: [libpq, pkg-config]  # native libraries and programs, by their names in conda-forge

  python: {groups: [lint], packages: [mypy==1.19]}  # extras, groups and packages to add to Python's
  detected install

  services:  # real servers on localhost, started empty for each run: postgres, mysql, redis,
  mongodb
    - {kind: postgres, version: "16", port: 5432, hosts: [db], user: u, password: p, databases: [app]}
  env: {DATABASE_URL: "postgres://u:p@localhost/app"}  # also for the install, which a change
  repeats

  install:  # only if the detected install cannot do; runs once; new files in /w and ~ are kept
    download: python3 -m venv .venv && .venv/bin/pip install -e . -r dev.txt
    build: npm rebuild  # next, without a network; npm's install scripts do not run in download
    files: [dev.txt]  # what it reads besides the usual manifests, and each script that it runs
    path: [.venv/bin]  # added to PATH
  build: cp .env.example .env && ./manage.py migrate  # before each run; only what the tests need

  test: pytest -v  # required with build; leave both out to keep the detected commands

  note: One sentence for the maintainers on what is left out and why, if anything is.

  ```

  Steer the detected install by `env`, `toolchains` and `python` where you can. An install of your own starts
  without the tools that the detected one fetches, such as uv, pnpm and Yarn, and compiles no
  dependencies ahead, which slows every later job.

  The test command must name every test: pytest -v, unittest -v, Django's test -v 2, go test -v,
  cargo test --no-fail-fast, jest --verbose, vitest run --reporter=verbose, mocha, TAP, or else
  JUnit XML written to /tmp/quorum-junit.xml or into the folder /tmp/quorum-junit/, a path that the
  command itself must contain. Only where none is possible does its exit code count. It must not
  stop at the first failure, and must find test files that are added later. A command has at most
  1000 characters, and runs with CI set.

ciForm: >-
  Two more fields answer for the steps of CI. If the tests need no change, write only these and the
  note. Repeat all that you keep of your last recipe, if you are shown one.

  ```yaml

  checks:  # CI's type checks, linters and checks of the format that do not run yet
    - mypy src
    - cd web && npx eslint .
  settled: [1, 2, 5]  # numbers of the listed steps

  ```

  Every change must pass the checks. Each runs after the build, without a network and without git,
  must pass on today's code, and must fail when the code is broken. Call the tools that a task runner,
  pre-commit or an action would call, with CI's options and at its version, and never with an option
  that fixes files. Make a check strict where CI is: `test -z "$(gofmt -l .)"`. Add a build that is
  CI's only type check. Get a missing tool from `python` or `packages`.

  A step is settled if the recipe or a check does its work, or if it neither prepares nor checks
  anything, like an upload or a release. Every other step is named to the maintainers as not run, so
  never settle a step with a check that nothing here runs.

giveUp: >-
  If no recipe can do better, answer only, in at most 400 characters: giveUp: the cause, and what a
  maintainer can do about it

sample: >-
  The others were removed for this try. If the command failed only for that, answer "as it is": an
  answer is judged on the whole suite.
