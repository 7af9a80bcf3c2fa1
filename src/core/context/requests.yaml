# What agents without a shell are told about look-ups.

requestForm: |-
  To look something up, reply only with requests, one per line, at most 8:
  READ path
  READ path 120-260
  READ path#symbol
  SYMBOL name (its definition and uses)
  FIND literal text
  FIND literal text IN path
  LIST folder
