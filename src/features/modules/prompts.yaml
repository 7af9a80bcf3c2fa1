# What agents are told in addition where the work is divided into modules.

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

continued: >-
  - The "interface to provide" goes to the last unit that has its file; do not repeat it. If an
  existing interface is wrong, change it in a first unit of its own, with `revises: path`, the whole
  new `interface:`, its callers in `files:`, and its `outdated:` tests. `revises:` also replaces the
  "interface to provide". `after:` counts only the units of your brief.

design: >-
  - Before the first unit, write a line `design: topic => decision` for each thing that authors of
  different units would otherwise decide differently: how data is represented, where a table or
  helper lives so that it exists once, how errors and limits are handled, what must be fast and how,
  style and naming, and the form of tests. Every later agent reads these notes.

designContinued: >-
  - The design notes stay in force. Add `design: topic => decision` only for a new thing that your
  units share, or with an existing topic to replace a note that has proved wrong.

approvalRule: >-
  These briefs fix interfaces between modules whose authors cannot talk to each other. It is a fault
  if the interfaces or design notes cannot express what is asked or contradict each other, if a unit
  needs code of one that it is not after (directly or through others), if several units would each
  have to write the same table or helper, or if no unit does a demanded job. Another division into
  modules is no fault, nor is a detail that authors can read in the issue or its specification.

callable: >-
  Call the "interface to provide", with inputs that its types and comments allow. Other units'
  modules exist only if they are shown as existing.

testsRule: >-
  {{callable}} Assert no wording of errors unless it is prescribed.

scriptTask: >-
  Each version shown implements the same new code. Write one script that reveals where one is wrong,
  or where they differ. It runs on each version; others judge the results. Read the code closely,
  and choose up to 20 inputs whose result is prescribed. {{callable}} Keep results short, and let
  errors be thrown: only their class is compared. Use nothing random.

reviewForm: >-
  asked: 1-4 6

  fine: 7 - the test expects a wording that nothing prescribes

  misses: 5 - an empty list must give 0


  The code is new. Judge by the issue, its specification if any, and the interface. Errors are shown
  by their class.

  asked: a right result. Results that differ only in what is not prescribed are all right.

  fine: nothing prescribes the result, the interface rules the input out, or another unit checks it.

  misses: something else is prescribed, however rare the input.

  breaks: it was right in today's code and is wrong now.

  open: only if demands contradict each other; the work then stops for a person.

  A failing test is misses if the test is right, and fine (with a reason) if it is wrong or demands
  what is not prescribed. A version as a whole is fine, unless it has a fault that no other finding
  shows; style is no fault.

  Every number under "findings" needs a verdict; name those under "unchanged" only to object. Give a
  reason after misses, breaks and open, for a reader who sees no numbers and no letters. Use as many
  lines as you need.
