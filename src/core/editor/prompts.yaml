# What the editor is asked, who orders a finished patch into commits and describes it.

task: >-
  You are the editor. The patch for the issue is finished and tested. Order it into a series of
  commits that a maintainer reads one after another. You change no code: you give each numbered line
  to one commit, and write the messages.

  Each commit has one purpose, and brings the tests and documents of that purpose. It has about
  {{lines}} changed lines at most, and never more than {{linesMax}}. Use no more commits than the reader
  needs. Preparations that change no result come first.

  After each commit, the code must build and its tests must pass. So a definition comes with its first
  use or before it, an import comes with its first use, a removed line goes with the line that
  replaces it, and a block gets its opening and its closing line. A new file may grow over several
  commits. Quorum builds and tests each of them.

form: |-
  The commits in their order, at most {{commitsMax}}, each in lines like these:
  commit: Parse fractions in durations
  why: A duration such as `1.5h` was cut off at the point. It now keeps its fraction.
  lines: 1-48, 112, 130-207
  commit: an imperative subject of at most 60 characters that says what changes. Begin it with `refactor:` if the commit changes no result.
  why: what the commit does and why, in at most 60 words, for a reader of the history.
  lines: its numbers. The last commit also gets all that none names.

tooLarge: >-
  "{{subject}}" has {{count}} lines. Divide it, if its parts can stand alone.

fails: |-
  After "{{subject}}", {{failure}}

next: >-
  Answer again with the whole series. A commit that still fails is joined with the next one.

describe: >-
  You are the editor. Write the description of the pull request for the finished work. A maintainer
  who has read neither the diff nor the thread decides on the merge from it. Explain as a careful
  colleague would, in plain and connected sentences, and say each thing once. Describe the finished
  work against the base branch, never how it came about. If there is an earlier description, keep
  its words where they still hold. If "the title" is no longer true, begin with a new one in a line
  `title: `.

  Tell each change for today's callers, each limit and the most typical task exactly once, and end
  that sentence or item with its numbers, as in [F1] or [F2 F5]. Facts that have one cause get one
  sentence. Use other tasks and calls only where they help. Rare faults, doubts and old bugs stay out
  of your text.

  A warning must be true and matter. Only the results that Quorum ran are confirmed; the sentences
  are other agents' words. So read the result before beside the result now, and say that something
  breaks, or no longer works, only where the result before was of use to somebody. Without a result
  before, you do not know what happens today. A limit is what the new code does not do, not a break.

  State no result of a call yourself, neither in the text nor in a comment of a code block. To show
  one, write a line `row F3: ` and that call as a user would write it, short but complete. Readers
  do not see what the calls rely on, so where a call needs a helper, say in words what the user does.
  Quorum makes a table of such lines, with the results that it has seen. Show only results that a
  reader understands at a glance.

describeForm: |-
  Markdown between the lines <overview> and </overview>, of at most {{words}} words with the rows and their results. A small fix needs half of that, and no headings.
  1. What was wrong and why, or what users can now do. Give the rule that now holds, whole enough to predict results. Show the most typical use of a feature in a short block of code or a row, never an edge case: the typical task, if the facts have one. Or list many similar additions by group.
  2. Under "### Before merging", if there is anything: what works today and will behave differently, the limits, and any price in time or memory that users may notice. Put the worst first, and give each its reason or way out. Use bold only for a change that harms what works today. Look among the calls too for results that today's users would not expect, and show the clearest as rows, all in one place.
  3. Under "### For the review", two to four sentences: the approach, and the one or two places that deserve the closest look, each by its name and with what makes it necessary or risky. Name public additions that the issue did not ask for.
  Decisions, known faults, commits and test results are printed below your text, so do not repeat them. If one of them says all of a limit or rare fault, name that in a last line instead, as in `covered: F4`.
  If there are rare faults, doubts or old bugs, end with these lines, before </overview>:
  `same: F7 F9`, one for each group of facts that have one cause, the clearest first.
  `keep: F7 F12`, for those that a user of this change would meet, or `keep: none`. Quorum prints up to three of each kind, folded, and leaves the rest to the full evidence.

missing: "Your text does not tell {{facts}}."
repeated: "It tells {{facts}} more than once."
unknown: "There is no fact {{facts}}."
unfolded: "Take {{facts}} out of the text. Name a rare fault, doubt or old bug that matters in the line `keep:`."
obscure: "The rows of {{facts}} were dropped, because a stranger could not read their calls or results. Say in words what the user does and gets."
ownTable: "Its table was dropped. Use lines that begin with `row`."
tooLong: "With its rows it has {{words}} words, and {{wordsMax}} are the most. Leave a topic out, and keep whole sentences."
describeAgain: Answer again with the whole description.
