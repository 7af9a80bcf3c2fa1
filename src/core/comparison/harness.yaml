# How an agent writes a script in bash.

instructions: |-
  The script is bash, run in the repository's root. Compile outside of rows.
  show 'bin/tool -n 2 in.txt'  # one row: output, exit code, files written below $PWD
  serve 8000 'bin/server'; show 'curl localhost:8000/a'  # waits for the port; status and body
  One row for each call, an expression that statements may precede:
  show_java "$(java_classpath)" 'import a.B;' 'B.f("x")' 'B b = new B(); b.g()'
  show_c '-Iinc src/a.c -lm' '#include "a.h"' 'f(1)' 'char s[9]; g(s); s'  # or show_cpp
