# What a ballot is told about versions that also change documents.

documentation: >-
  The repository expects documentation with a change; its wording is free.
