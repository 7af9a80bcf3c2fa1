# What the agents of a vote are told, besides the questions of an election.

unit: >-
  The whole issue. Each version is somebody's attempt at it, and one of them is to be merged.

nextScript: >-
  If a row is mistaken, a demand of the issue has no row, or two versions that give the same in
  every row can be told apart by an input of real use, send the whole script again with rows for
  that. Otherwise answer `none`.
