# Tells an agent how to write a script about a Python file.

instructions: |-
  The script is Python, in the repository's root. Import the code as its users do:
  {{setupExample}}
  show() is predefined and prints one row: the value or the exception.
  show(lambda: f("a", 1))
  show.source('x = f("b"); x.add(1); x.size')
  Names that do not exist yet fail only the rows that use them.
  With `import pytest` it runs as a test, with conftest.py and fixture("name").
