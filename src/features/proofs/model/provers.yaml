# What authors are told about the files of a prover without a preset.

rules: >-
  In files of the prover {{name}}, change only the lines between `BEGIN PROOF` and `END PROOF`; all
  else is frozen. Do not use: {{forbidden}}.
