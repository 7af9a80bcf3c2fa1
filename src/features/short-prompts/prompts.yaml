# The prompt for code from a small model.

form: >-
  Reply with code only, in one fenced block.

system: >-
  {{shortForm}} No explanation, comments or examples.

user: |-
  {{block}}
  Rewrite this code. {{wanted}}
  {{ending}}
