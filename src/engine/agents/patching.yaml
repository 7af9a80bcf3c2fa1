# What an author of edits is told after a try that failed.

furtherEdits: >-
  Reply with ANSWER and only further edits, to the files as they are with yours applied; or with
  `ANSWER anew` and all your edits, to the files as you first saw them.

runAgain: >-
  If the failure has nothing to do with your edits, reply `ANSWER again`, and the tests run again.

protectedPart: >-
  {{problem}}. So none of these edits of the file is kept: make the allowed ones again, alone.
