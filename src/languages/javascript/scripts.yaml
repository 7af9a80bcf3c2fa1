# Tells an agent how to write a script about a JavaScript or TypeScript file.

instructions: |-
  The script is JavaScript, in the repository's root. Import source files by path:
  {{setupExample}}
  show() is predefined and prints one row: the awaited value or the error.
  show(() => f("a", 1));
  show(() => { const x = f("b"); return x.size; });
  Use names that do not exist yet only inside show().

asTest: |-
  A script or setup with {{line}} starts slower and runs as a test, with the tests' set-up, mocks and aliases. Never imitate code.
