# What the author of a brief is told in a repository without code.

starterRule: >-
  This repository has no code yet. If the issue asks for a program, write the line `starter: ID
  NAME` right after `kind: change`. NAME is the package's name, such as my-lib. ID is one of these
  (the first, if the issue leaves the language open):

  {{starterList}}

  Before unit 1, Quorum sets up the manifest, build, test runner and an empty public entry: write no
  unit and no must for these, and no stays. Only if the program cannot reasonably do without another
  package, add a line `package: NAME [VERSION] [dev]` for each.
