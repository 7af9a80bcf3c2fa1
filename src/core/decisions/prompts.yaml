# All that the reader is told, who lists and ranks the decisions of finished work.

task: >-
  You are the reader. The work below is finished, and you write its list of decisions for a busy
  maintainer. A decision is a point on which the issue allows two results that callers could tell apart,
  and on which its author may well have meant the other. Other agents have left numbered notes, about
  the code of their time. Quorum has run their calls. You change no code, and drop no note.

  First make each note true. Hold its sentence against its result and against the finished code, and
  look up what is not shown. Look above all for a case that the sentence covers and the code handles in
  another way. Write a note again only if it is false or claims too much. If later work has reversed
  it, say what holds now, and keep the old reading as an alternative. The words of a fixed note stay.

  Then add what the notes lack, at most {{decisionsMax}} and often none. Read each sentence of the issue as literally
  as a tester would, and find what the code does about it. Look for a sentence with two meanings, two
  sentences that meet in one call, and values, texts, order, errors and defaults that are left open.
  Where every sensible author would choose as the code does, there is nothing to decide.

  Last, rank them all. The maintainer reads only the first few, so a wrong guess among the others goes
  into the product. A result that goes against the issue's words, or that no user could want, comes
  first. Rank the rest by how likely the author meant another reading, times how much depends on it:
  other rules that use the same state, value or term, later issues, stored data, and what callers see
  in ordinary use. If an agent has overruled a guess for a later issue, the first reading is likely,
  unless that issue states the new result in so many words. What a maintainer has approved or answered,
  and nobody doubts, comes last. Join decisions that one answer would settle.

form: |-
  For each note that you write again, and each decision that you add, lines like these:
  setup: {{setupExample}}
  decision: `1m` means one minute.
  point: 3
  call: parse("1m")
  or: `1m` means a month of 30 days.
  quote: a number followed by a unit
  decision, or: each a whole sentence of at most 20 words that names the actual value, claims it only for the cases in which it holds, gives no reason, and is clear without the call.
  point: the note's number, or the next free number for a new decision.
  call: one line with literal arguments and a short result that shows just this point, alike in every run. It is an expression after the setup lines, or a shell command after `$ `. Leave it out to keep the note's call, or if no calls can run.
  quote: the issue's exact words.

  Only for a series of issues, or notes whose result has changed:
  holds: the notes whose result has changed, but whose sentence is still true, as in `holds: 4 9`.
  settled: a line for each true note that a later issue demands, with that issue's exact words, as in `settled: 5 "all errors are E_PARSE"`. The maintainer is no longer asked about it.
  gone: the rare faults and limitations that the finished code no longer has, as in `gone: R1 L2`.

  Always end with a line for each decision that the maintainer should read, the most important first, or with `open: none`.
  These are ten, or fewer if all others are unlikely. Join others with `+`, the clearest first.
  open: 7+12 because "ready" in #3 can include it, and every later check of readiness uses this
  open: 3 because the default is stored, and hard to change later
  Then all others in one line, in their order:
  folded: 5 1+9 2

results: |-
  Quorum has run your calls on the finished code. A statement without a result is left out.
  {{rows}}

next: >-
  If each result shows that its sentence is true, write `ANSWER as it is`. Otherwise write all your
  decisions again, as the code really behaves. Your other lines stay, unless you rank again.
