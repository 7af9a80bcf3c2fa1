# What an author of code is asked to write for the pull request.

summary: >-
  what was wrong or missing, and what the whole change does, in at most 50 plain words, or 30 for a
  small fix. Its reader knows the issue, but no other version

choice: >-
  one line for each thing that callers notice, the issue leaves open, and you decided; usually there
  is no such line

overview: |-
  Write the pull request's description too, in Markdown between the lines <overview> and </overview>. A maintainer who has read neither the diff nor the thread decides on the merge from it. Explain as a careful colleague would, in connected sentences, with each fact once.
  1. What was wrong and why, or what users can now do. Give the rule that now holds, whole enough to predict results. Show a feature in a small code block. Show all results that change for today's users in one table with Before and After, below a bold sentence if they go beyond the reported bug. Use only results that you have seen.
  2. What could speak against the merge, as one list with the worst first and in bold: what changes for today's users, and what the issue leaves out. Join related points, and give each its reason or way out. Cover each surprise and limitation in nearly its own words, and what follows from maintainers' answers. A fault is corrected, never listed here.
  3. One paragraph on the approach and its price. If a reviewer would stop at some code, give the input that makes it necessary. Name public additions that the issue did not ask for.
  Use at most 280 words in all, with a ### heading over parts 2 and 3. For a fix of up to 40 lines besides tests, use 150 words and no headings. Say nothing of how it came about: no versions, probes, requests or who decided. List no files or helpers. Your decisions and the whole suite's result are printed below it, so mention a decision only if it is among the worst risks.

keepAccount: >-
  Leave that line out while the summary so far is still true.

keepOverview: >-
  The overview stays. If your edit makes any of it untrue, write all of it again, at the same length,
  between the lines <overview> and </overview>.

correctedLaterSummary: >-
  leave this out, unless the summary so far is no longer true. It describes the whole commit, and not
  your correction of it

laterSummary: >-
  what your edit changes, in one sentence of at most 15 words

commit: >-
  If you edit, add a line `commit:` with the subject of your commit: imperative, at most 60
  characters, and about what changes, not about who asked. For example, `commit: Keep the sign of zero`.
