# How a model is told to write a comparison script in Ruby.

instructions: |-
  The script is Ruby, in the repository's root, with lib on the load path:
  {{setupExample}}
  show is predefined and prints one row: the value or the exception.
  show('f("a", 1)') { f("a", 1) }
  The label repeats the call. Use names that do not exist yet only inside the block.
