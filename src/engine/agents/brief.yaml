# What the author of a brief is told in special cases.

# Sections of the question.

imageQuotes: >-
  For a demand that only an image shows, quote the words of the issue that point to the image, or
  its title, and put what the image shows into the `must:`.

partLimits: >-
  A part cannot add packages or change the files of other parts. Do without, for example with an
  adapter in its own files. If that is impossible, ask a question that names the package or the
  change, and says that it needs a new run on the top issue.

workflows: >-
  Quorum cannot push workflow files. Name those that must change in `files:` all the same: a
  maintainer gets their edits as a patch.

# After the try of a brief.

showCommand: >-
  Send the brief again with a `command:` before `reply:`, or reply `ANSWER as it is` if it can only
  be read.

holdsAlready: >-
  Every must's example gives its result on today's code already. If all that the issue asks for
  holds, answer with `kind: holds`; otherwise give an example that fails today.
