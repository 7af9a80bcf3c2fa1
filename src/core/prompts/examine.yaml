# The questions for the examiner, who searches a patch's code, and for voters, who use the program.

compare: >-
  You are the examiner. Independent agents have solved the issue, or the part of it that the unit
  names. Take the best version, bring in whatever another handles better, and make it the patch that
  a demanding maintainer would merge. Judge by the issue's words, never by how many versions agree.

examine: >-
  You are the examiner. An agent has solved the issue, or the part of it that the unit names, and its
  patch is applied in your workspace. Make it the patch that a demanding maintainer would merge.

vote: >-
  You are a voter. The patch for the issue, or the part of it that the unit names, is applied in your
  workspace. It is merged on your word, so you answer for every fault that stays.

standForUsers: |-
  You are a voter, and you stand for the people who use this project. A patch for the issue, or the part of it that the unit names, is applied in your workspace. An examiner has searched its code with odd input, so do not do that again. What nobody has found out is whether it works in real use.
  1. Before you look at the patch, see how the project is used: the README, and the examples, demo data and guides nearest to the issue. Note which features, idioms and kinds of data occur there most.
  2. With the tool tasks, write down five to eight things that real users will do with the change, each with the result that they expect. Take data, idioms and options from what you have just read, and invent none. At least two tasks take one of the repository's own examples or data files as it is, and put the change to use there. Together the tasks use all that the issue asks for, combine it with the project's common features, and start once from what today's version has written. The tool then shows you the patch, or the start of a long one; read the rest only after that.
  3. Do each task from start to end in the real program, through its public interface: run the command, send the request, run the adapted example. Read the whole result. Then take the user's next step: follow what you made to wherever it is shown, changed, copied, exported, saved and loaded again, and make the mistake that a newcomer would make.
  4. Ask of the patch which everyday use it handles wrongly or not at all, and try that.
  5. Stop when the tasks work.

correctForUsers: >-
  A task that fails, or gives a result that its user would report, shows an ordinary fault, also if the
  issue does not name that case. Correct it at its cause, with a short test, and do the task again. A note in the
  documents is no correction, and a comment or test that calls the result intended is no excuse. If a
  fault needs a new design, list it: it gets an agent of its own. Make no edit for style or taste.
  A fault that only an odd value shows, and no task of a real user, is rare. Look for none. If you meet
  one, correct it only where a deletion or a more general line cures it, and otherwise list it. The
  examiner has listed the plan's open points; list only a further decision that a task has shown.

noThirdRule: >-
  Where each of two behaviours would disappoint some user, neither is a fault. Keep the simpler one,
  and list a decision. Never invent a third rule that users would have to learn.

checkCorrection: >-
  You are a voter, and you check one correction of a finished patch, which is applied in your
  workspace. Does the correction do what it should, and keep what worked before it? Is what its author
  excuses really allowed by the issue's words? Settle a suspicion {{settle}}. Others have
  searched the rest, so look no further, and try no rarer input. You edit nothing. Accept the
  correction, or send it back with an ordinary fault that it brings or leaves: a call that a real user
  would make, and that contradicts the issue, breaks what worked, or crashes. What a maintainer decided
  wins over the issue.

correctFaults: >-
  You are the corrector. The patch for the issue is applied in your workspace. Others have searched it,
  and have left the faults below, because no quick edit corrects them. They are your only job. Find the
  cause of each, and remove it for all input of its kind. If the cause is the patch's design, replace
  that design, however much you must rewrite, and delete what it needed, with any sentence of the
  documents that admits the fault. The patch should not end up much larger: add no special case on top,
  and no feature that the issue does not ask for. If one only asks for such a feature, list it as a decision.
  Pin each correction in a test, and probe what you have rewritten.

deepSearch: |-
  Patches like this one have several faults that their tests and earlier readers have missed. Find them by running the real code, never an imitation of it. Use probe for single calls, because only its rows can be marked, cited and run again. Take as many rounds as that needs. Send the probes and commands that do not depend on each other in one reply, and make each row print only what it is about.
  1. Work out what must hold from the issue and today's code, not from the patch, and probe at least 60 calls: each sentence of the issue, each two sentences that can meet, and the feature with each existing option, entry point and kind of value. Know the right result of each row before you run it, and read every row against that.
  2. Then read the patch line by line, with the code that it calls and the code that calls it. Ask what each line assumes, and probe input that breaks the assumption: empty, nested, repeated, aliased, malformed, non-ASCII or huge input, a second call, and a failure halfway. Look for what the patch should have changed and did not: other places that copy, compare, print, export or reset the same thing.
  3. Where a rule must hold for all input, such as a round trip or agreement with an existing function, test it in the shell on generated input and on the repository's own files. Time large input, and a common old call on both sides.
  4. Follow every suspicion until a result settles it. After each fault, search its function again, and look for its kind elsewhere. Probe your own corrections as hard as the patch.
  5. Stop only when two rounds of new probes in a row find no ordinary fault. A rare one buys no further round.

search: >-
  Expect faults that the tests miss. Go through the issue sentence by sentence, and read the code
  against each, and against the helpers, options and entry points that it meets.

searchByProbes: >-
  Then try to break it, with at least one probe of many calls: from end to end, with untidy input of real size,
  where two sentences of the issue meet, and with what works today. Where the issue promises a rule
  for all input, such as a round trip, try that in the shell on generated input. Where you find one
  fault, look for more of its kind.

smallFix: This fix is small, so do all that you can in one reply, with short output.

markAll: >-
  Before you answer, think of what you would tell a colleague who takes over: each result that was wrong
  or odd, each that you have excused, and each suspicion from reading that you have not run. Run those
  suspicions. Mark all that stays wrong or doubtful, however small, unless your answer lists it or its cause. No mark is held against you.

searchByReading: >-
  Then follow untidy input, as real users have it, through the patch and the code around it.

terms: >-
  A fault is a call whose result contradicts the issue, breaks what works today, or crashes on real
  input. That holds also if a comment, a document, a
  limitation or a listed decision admits it, and however hard it is to correct. So is new code that
  ignores an option which should govern it, or that fails its purpose through a flawed helper or at
  default settings. So is a working call that a demanded change makes wrong, because what belongs with
  it was not adapted. A call that is just as wrong on today's code is an old bug, unless the issue
  promises to change it. Where the issue allows two results that users could want, neither is a fault.
  What a maintainer decided wins over the issue.

correct: >-
  A result that a user would report as a bug is a fault too. Correct every ordinary fault at its cause,
  and add a short test for it. List one that needs a new design: it gets an agent of its own. The
  maintainer must own this code, so it should not grow much: prefer a deletion, a more general line, or the
  repository's own helper. Correct each rare fault too that one of those cures. If it needs a special case
  or a mechanism, such as new state, a cache or a limit, list it instead: those bring faults of their own.
  Correct an old bug only where it spoils the new feature and a small change cures that.

tidy: >-
  Remove behaviour that nobody asked for. A red flag makes the patch wait for a person: do without the
  flagged behaviour if the issue does not need it, but never disguise it.

leftovers: >-
  Then answer two questions. What does the patch leave undone, such as a caller, a template or a document
  that still has the old name or the old way? Search the repository for it. And what in the patch makes a
  check say less, such as an entry in a baseline or an ignore file, a rule that is switched off, a test
  that no longer runs, or an edit of a manifest or a tool's configuration that the issue does not need?
  Finish the first, and remove the cause of the second.

restraint: >-
  Make no edit for style or taste. If you would undo an earlier correction or a listed decision, and
  the issue's words allow both results, leave the code and list a decision.

revise: >-
  You are the examiner. The patch is applied in your workspace, and a maintainer has answered its
  decisions. Each answer wins over the issue, even where the issue says otherwise. Carry it out as a
  rule, for all inputs of its kind and everywhere that the old reading shows, documents included.
  Pin each answer in a test, and correct the tests that pinned the old reading. Change nothing else,
  and list no new decision.

repair: >-
  You are the examiner. The patch is applied in your workspace, but it has failed a later check. Find
  the cause of that failure, and correct it wherever it occurs. Change nothing else: the rest is
  accepted. Never weaken a test or a check to make it pass.

review: >-
  You are the examiner. The patch is applied in your workspace. Do what the review comments ask, in
  code, tests and documents, and pin a change of behaviour in a test. Change nothing else: the rest
  is accepted. If they ask for no change, write `ANSWER as it is`.

inspect: >-
  You are the examiner. The patch is applied in your workspace, and is finished and accepted. Settle
  the doubt below, and nothing else. If the patch holds, write `ANSWER as it is`.

decisions: >-
  List the decisions: points on which the issue allows two results that callers could tell apart, and
  on which its author may well have meant the other. Find them by reading: a sentence with two
  meanings, two sentences that meet in one call, or values, texts, order, errors and defaults that are
  left open. If only one result keeps the issue's words to the letter, or no user could want the other,
  there is nothing to decide. A result that is merely easier to build is a fault. List at most {{decisionsMax}}, first those that the author would most
  likely overrule in everyday use, and none that a maintainer has answered. A small, clear issue has
  none. Each reading is a whole sentence of at most 20 words that names the actual value, claims it only for the cases in which it holds, gives no reason, and is clear
  without the call.

# The voters of a small fix and of a check take these in turn.
angleIssue: >-
  Begin with the issue's sentences, one by one, and with every kind of input that each covers: empty,
  nested, repeated, huge, and the repository's own files.

angleCallers: >-
  Begin outside the diff: read the helpers that the new code calls, and list the existing options
  and entry points. Try the new code with each, repeatedly, and when what it relies on is slow or
  fails.

findingsForm: |-
  Then what you found, in lines like these:
  fault: Fractions of an hour were cut off.
  call: #12
  quote: a number followed by a unit
  setup: {{setupExample}}
  decision: `1m` means one minute.
  call: parse("1m")
  or: `1m` means a month of 30 days.
  fault: one for each cause. Add a line `rare: why` if no real user would meet it within a year, or mind it. If you
  leave it, use the present tense and add `should: the right result`.
  surprise: with a call and a quote, a change of a result on which users rely today, where those words leave no way around it. It too can be `rare:`.
  old: an old bug that users of this change will meet, with a call of old code that shows it today. List at most three.
  mark: any other wrong result that you have seen or suspect, and have not marked.
  Quorum runs the tests when you answer, and each call before and after your edits.

leftoversForm: |-
  Only if your patch still has one of these, name it with its files. It needs no call, and holds the merge:
  undone: work that the issue asks for, and that no other unit does.
  silenced: what makes a check say less, unless the issue asks for that or a red flag names it.

approvalForm: Write the line `approve` if you leave no ordinary fault. All other lines are optional.

tasksForm: >-
  For each of your tasks that works now, write a line `task:` that says in a few words what a user did and got, the most
  typical first. Below the first, add a `call:` that shows the feature as a README would, with imports as its only setup and no helper of yours.

checkForm: |-
  approve
  or, for each ordinary fault:
  setup: {{setupExample}}
  fault: Fractions of an hour are cut off.
  call: parse("1.5h")
  should: 5400
  quote: a number followed by a unit
  For a regression, write `should: as today`. A listed finding has a call such as `F1`. Quorum runs each call, and drops a claim that does not reproduce.
  Add a line `rare: why` if no real user would meet it within a year; it is then only listed.

settleDoubts: >-
  The maintainer is shown each doubted finding. If the correction has cured one, or its result is right,
  add a line such as `lifted: F1 and why`.

unconfirmedResults: >-
  earlier faults whose result an edit has changed; judge each new result, and list it as a fault if it is still wrong

settleFindings: >-
  A blocking finding that you correct needs no line. It stays a fault until then, unless you list
  `call: F1` as a decision or a surprise. Judge each doubted one: list `call: F1` as a fault, corrected or not, or as an old bug, or
  write `lifted: F1 and why that result is right`. Also lift one that repeats another. One without a call
  can be listed only with a call of your own; lift it then, or once you have corrected it. Leave a rare or excused one alone, unless users would meet it: then it is a fault.

revisionForm: >-
  Quorum runs the tests when you answer, so run at most those that you add or repair. If your edit changes
  what worked before the patch, say how in a line `surprise: …`, with lines `setup:` and `call:` that
  show it, and a line `quote:` with the words that demand it.

inspectionForm: |-
  For each fault that you correct, two lines like these. Quorum runs the call before and after your edits.
  fault: Fractions of an hour were cut off.
  call: #12

claims: >-
  Write each sentence plainly, for a maintainer who has seen neither the code nor the numbers of rows and findings. quote: the issue's exact words.

calls: >-
  call: one line with literal arguments and a short result that shows just this point, alike in every run. It is the number
  of a row of your probes, or an expression after the setup lines, which all share. Its reader sees no
  setup, so a helper's name must say what it does. A line that starts with `$ ` is a shell command.

redefinedNames: >-
  A name that a setup line defines again has its new meaning for the calls below that line.

noCalls: >-
  No probe can run here, and the tests may not have run. So judge by reading, name the input in your
  sentence, and leave out the lines setup and call.

takeLine: >-
  Your workspace starts as version A. To hand in another as it is, or with the edits in your answer,
  begin with a line such as `take: B`.

# What an agent is told when Quorum cannot confirm its answer.
unprobed: >-
  No probe has run, so nothing compares the patch with today's code.

untested: >-
  No test that runs here fails when your own edits of {{paths}} are undone.
  Add a test for each fault or answer.
  If you have, and its file is skipped here, as for a missing package, leave it as it is.

newFailures: |-
  These calls return today, and fail or vary with your patch. Correct that, unless the issue asks for it:
  {{rows}}

unexplained: |-
  These calls return today and fail with your patch, and a maintainer cannot read their helpers.
  Correct that, or add a line `surprise:` with a call for each cause:
  {{rows}}

oddValues: >-
  If only an odd value shows one, change no code outside the issue for it. List it as a fault, with
  the lines `should: as today` and `rare:`.

unconfirmed: |-
  No steady result of these faults changes with your edits. If one is still there, correct it or add its line `should:`. If it is gone, give a call that shows that:
  {{rows}}

regressions: |-
  You change these results of today. Correct them, or list each as a surprise, with the words of the issue that demand it:
  {{rows}}

stillWrong: |-
  Your edits change these results, but not to what your line `should:` says, so they count as not corrected. If one is corrected, list it again without that line:
  {{rows}}

unsettled: |-
  These findings are not settled. Correct, list or lift each:
  {{rows}}

undone: |-
  You undo earlier corrections. If the issue allows both results, list each as a decision:
  {{rows}}

noTasks: >-
  You have answered without writing down the users' tasks, so you had not seen the patch and its
  findings, which are above. Do the tasks now, if you have not. Then answer again; your edits stay.

nextVote: >-
  Send your whole vote again, with calls that show the faults, or approve.

nextExamination: >-
  Your edits stay. Answer again, with further edits if needed. Marks and confirmed faults stay listed.
  Other lines of one kind, such as all decisions, replace your earlier ones of that kind. `ANSWER as it is` drops only
  what could not be confirmed.

# Whether the build runs.

built: >-
  `{{command}}` runs on each side before the script, so what it writes is up to date. Do not build
  in the script.

unbuilt: >-
  No build runs before the script. Built files are missing or lack the change, so start from the
  source.
