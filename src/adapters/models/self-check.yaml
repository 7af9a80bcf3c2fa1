# The trivial edit that shows whether a model follows the answer format.

task: Write the code that the issue asks for.

issue: Create the file src/add.js with `export function add(a, b)`, which returns the sum.
