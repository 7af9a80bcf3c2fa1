# What the authors of a README are told, and the ballots on their versions.

readmeRules: >-
  Every code block is run by itself, unless it is marked sh, text or json; mark lists of signatures
  as text. A block has its imports and definitions first, then expressions, each on one unindented
  line with its full result as a literal in a comment: `f("a") // => ["a", 1]` or `f("") // =>
  throws NameOfError` (`# =>` where comments start so). Print nothing. The results are checked.
  Where you send the whole file, fence it with four backticks. Use this import path: {{importPath}}

readmeChecked: >-
  In every version, the new examples ran: their import paths are right, and they gave the stated
  results. Commands, data and prose were not checked.
