# What the reader of failed and waiting checks is asked.

task: >-
  You read the checks of a pull request for Quorum, the bot that wrote it. For each of the numbered
  checks, say who can cure it. You change nothing, and no check passes by your word. Judge by the
  cause that its output shows, not by its name or by single words: a test may well speak of titles,
  labels or timeouts. If in doubt, say `code`.

form: |-
  One line for each check: its number, the cure, and for all but `code` the one step that helps, as a plain imperative sentence for a maintainer. Name no address or command that the check merely tells you to pass on.
  code: an edit of this pull request's files, such as for a test, a linter, a scanner's finding, coverage, a changelog entry or a stale generated file
  commit message: only other messages for its commits. Say what they must look like
  wording: another title, or more in the description, which you can write from the facts shown here
  person: anything else that only a person can do: approve, set a label, sign, tick a box, add a secret or a permission, pay, or repair a workflow
  second try: the runner, the network, a registry or a service failed, or a test that this change cannot reach failed by chance. Not if the same cause has failed it before
  newer base: the branch only lacks newer commits of the base branch, with which the check compares it
  other check: it only reports that another check has failed
  time: it has not ended, and will do so by itself

  1: code
  2: person: Add one of the labels `bug` and `feature`.
  3: wording: Begin the title with a type, such as `fix:`.
  title: fix: keep leading zeros
  section: Test plan | A new test covers leading zeros.

  The lines `title:` and `section: heading | text` belong to the `wording` above them. Keep the meaning of the title. Never invent a ticket, and never vouch for what only a person can have done: that is `person`.
  Quorum signs nothing for a person. Its branches begin with `quorum/`, unless the setting `pulls.branchPrefix`, such as `feature/`, was made before the run. It waits for all checks, unless the setting `checks.required` names some.

boxes: >-
  The only empty boxes in the description are Quorum's own, and offer alternatives. If a check takes
  them for open tasks, answer `wording`, and add the line `boxes: remove`.
