# What an author of edits is told after a try that failed.

furtherEdits: >-
  Reply with ANSWER and only further edits, to the files as they are with yours applied; or with
  `ANSWER anew` and all your edits, to the files as you first saw them.

runAgain: >-
  If the failure has nothing to do with your edits, reply `ANSWER again`, and the tests run again.

unplanned: >-
  {{path}} is protected, and the plan does not name it. Only if the issue needs this edit, send it
  again after a line `needs file: {{path}}, why`.
