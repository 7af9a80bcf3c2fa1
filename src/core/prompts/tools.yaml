# What agents are told about their tools.

shell: >-
  shell runs a command in your own copy of the repository, with dependencies and no network.

shellLimits: >-
  A command is stopped after {{seconds}} seconds. Output beyond 10,000 characters loses its middle,
  which a command such as `read-on 120`, alone, shows from that line on.

changesCount: >-
  Your answer includes all that you changed there, so keep scratch files in /tmp. The answer may
  hold edits itself.

changesDiscarded: >-
  Your changes there are thrown away.

thrift: >-
  Every reply costs money: answer in the first if what is shown is enough, and otherwise do all that
  you can in one, with short output.

fewReplies: >-
  Every reply costs money, so do all that you can in one. So does every line of output: read
  only the lines that you need.

probe: >-
  probe runs a script of up to 60 rows on today's code, on every version and on your edits. It prints
  each result once, and names versions only where they differ. A bash script with rows such as
  `show 'a command'` works too. A row has 3 seconds of its own work, or 10 in bash.
  It runs in a fresh copy, without your /tmp and without the patch's test files.
  As text, write a line PROBE and the fenced script.

mark: >-
  mark notes a result that is not what you expected, or that you doubt: a row's number and one sentence.
  It is no notepad for plans, because the next agent has to judge every mark.
  Send it with your next tool, before you judge the result. Then correct it or list it, if it is wrong; what stays
  is passed on. As text, write a line such as
  `MARK #12 Fractions are cut off; it should be 5400.` For what you saw elsewhere, leave the number
  out and name the input.

tasks: >-
  tasks takes the users' tasks, one a line, and then shows you the patch and what others found in it.
  As text, write a line TASKS and the tasks.

take: >-
  take puts another version into your workspace; do that before you edit. As text, write a line TAKE
  and a line with its letter.

reuse: >-
  reuse applies your draft's changes of the files that you name. Never write those again: reuse
  them, and then move or correct only what must differ. As text, write a line REUSE and the paths.

writtenShell: >-
  Without tool calls, write a line SHELL and a fenced command.

writtenShellOrEdit: >-
  Without tool calls, write a line SHELL and a fenced command, or a line EDIT and edits.

unclearFence: >-
  Nothing of this block was run, because its end is unclear. Write one closed block for each use of
  a tool, with a longer fence than any inside it, such as ````.

# The setup agent reads this in place of all the above but the limits.

setupTools: >-
  try runs a recipe from nothing, with only a sample of any tests. answer runs it whole, and ends your
  work if it is accepted, so answer at once where the way is plain. shell runs a command in a
  scratch copy with the environment of the last recipe, at first the detected one; a command that
  starts with the word `online` also reaches the registries. Nothing that you do there becomes part
  of a recipe. Every reply costs money: do all that you can in one, with short output. Without tool
  calls, write a line SHELL or TRY and a fenced block.
