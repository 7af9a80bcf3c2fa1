# What agents are told in addition where the work is divided into modules.

# The author of a brief.

divide: >-
  Each unit costs several agents, so one fix or small feature is one unit. Divide new code of more
  than {{linesMax}} lines into modules with fixed interfaces, repeating from `unit:`, in the
  project's language:

example: |-
  unit: Parse amounts
  does: Only what the issue and the interface do not say.
  lines: 90
  files: src/amount.ts
  tests: test/amount.test.ts
  after: 1
  interface: src/amount.ts
  ```
  import type { Money } from "./money.ts";
  /** Reads from start, skipping no blanks. end: the index after it. Throws AmountError. */
  export function parseAmount(text: string, start: number): { money: Money; end: number };
  ```

moduleRules: >-
  - interface (one for each file): every export, with complete types and no bodies. Its authors,
  testers and callers share nothing else, so comments must settle what they could read differently:
  who checks what, positions, absent values, the class of errors. Leave out error messages and
  internals.

  - Plan few units, of about {{linesUsual}} formatted lines without tests, never over {{linesMax}}
  lines. Each has its own files and test file, and is complete and testable
  when merged: no stubs.

  - Draw files and folders as a maintainer wants them for good: one subject a file, named after it,
  and plain imports. A unit may have several files. Only where two modules would import each other
  does one take the other's function as a parameter.

  - after: the numbers of the earlier units that it imports from; your first is 1. Units run side by
  side unless one is after another or they share a file.

  - Put shared types, errors and every helper that two modules need in one first unit. A unit of
  only types has `tests: none`.

  - Helpers that several tests need go in a file under `tests:` of the first unit that can write it,
  without an interface. The unit with the public entry adds one for tests of the whole program,
  which imports nothing else.

  - Put each must below the unit that completes it.

  - Write no call, gives or stays for new modules. Avoid `check: read`: it waits for a person.

design: >-
  - Before the first unit, write a line `design: topic => decision` for each thing that authors of
  different units would otherwise decide differently: how data is represented, where a table or
  helper lives so that it exists once, how errors and limits are handled, what must be fast and how,
  style and naming, and the form of tests. Every later agent reads these notes.

designContinued: >-
  - The design notes stay in force. Add `design: topic => decision` only for a new thing that your
  units share, or with an existing topic to replace a note that has proved wrong.

publicEntry: >-
  - Name the files that the program's users import, once: `public: src/index.ts`.

interfacesContinued: >-
  - The "interface to provide" goes to the last unit that has its file; do not repeat it. If an
  existing interface is wrong, change it in a first unit of its own, with `revises: path`, the whole
  new `interface:`, its callers in `files:`, and its `outdated:` tests. `revises:` also replaces the
  "interface to provide". `after:` counts only the units of your brief.

parts: >-
  - Only if the work needs more than {{unitsMax}} units, group them: write `part:` for `unit:`, with
  the files or folders that it alone owns in `files:` and `tests:`, its whole size in `lines:`, and
  only the interfaces that others use. It can write nowhere else, so prefer folders. It is divided
  when its turn comes.

replyLimit: >-
  - A reply is cut off at {{tokensMax}} tokens: keep it under {{charsMax}} characters.

# The authors of code and tests.

codeRule: >-
  Export exactly the "interface to provide", if one is shown. Follow the style of the existing
  files, and import what exists instead of writing it again, also in tests.

objection: >-
  Only if no correct code is possible with these interfaces and design notes, answer with one line
  in place of edits: `wrong interface: the path or topic, and what must change`.

callable: >-
  Call the "interface to provide", with inputs that its types and comments allow. Other units'
  modules exist only if they are shown as existing.

testsRule: >-
  {{callable}} Assert no wording of errors unless it is prescribed.
