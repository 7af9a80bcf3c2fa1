# What examiners and voters are told about versions that also change documents.

documentation: >-
  The repository expects documentation with a change; its wording is free.

# What examiners and voters are told about a unit that no person has approved.

oneReading: >-
  This is one agent's reading. What it adds to the issue's words is not asked for.
