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

breachOffer: >-
  If the contract itself is wrong, do not bend the code to it. Your answer then does not count, and
  a maintainer decides if others fail alike. For that
