# What agents are told about contracts: how to propose one, and that their code breaks one.

contractRule: >-
  
  If the issue states a rule for all inputs of a function (never, always, for any), give that must
  or stays a contract; otherwise write none. Code that breaks it is refused, so state only what the
  issue demands, for inputs that callers may pass. It is run on today's code first: that of a must
  should fail there, unless the function is new, and that of a stays must hold. It follows the other
  lines of its must or stays, in a fenced block:

  contract:

  ```

  (the lines of the contract)

  ```

  {{contractInstructions}}

contractInstructions: >-
  A contract says what holds for all inputs of one JavaScript, TypeScript or Python function. It is
  run on generated inputs. Example:

  function: src/text.ts#truncate

  input text: string 0..30 of "a-z ."

  input max: integer -2..40

  requires: text.trim() === text

  throws: max < 0

  ensures: result.length <= max

  ensures: text.length > max || result === text

  The function is called with the inputs in order. For any other call, add a line like "call: new
  Box(a).fit({ max })".

  Types: integer 0..9, number 0..1, string 0..9 of "a-z/", boolean, one of "a" | 2 | null, list 0..5
  of TYPE, optional TYPE, { name: TYPE, other: TYPE }.

  Conditions are one-line expressions in the file's language. They may call what the file exports;
  import anything else with "setup: IMPORT". In JavaScript, equal(a, b) compares deeply.

  "requires" (optional) skips inputs. A call that throws breaks the contract, unless "throws" says
  that it must or "may throw" that it may.

counterExample: |-
  Your code breaks the contract of {{id}}.
  Failing input: {{call}}
  Result: {{gave}}
  Broken: {{failed}}
  Fix the cause, for all such inputs.

breachOffer: >-
  If the contract itself is wrong, do not bend the code to it. Your answer then does not count, and
  a maintainer decides if others fail alike. For that
