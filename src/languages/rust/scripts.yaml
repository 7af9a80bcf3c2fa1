# How a model is told to write a comparison script in Rust.

instructions: |-
  The script is the body of a Rust main() that sees the crate's public items:
  {{setupExample}}
  show() is predefined and prints one row: the Debug value or the panic.
  show(|| f(2, 1));
  Use names that do not exist yet only inside show, not in a helper: then only that row fails.
