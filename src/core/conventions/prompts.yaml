# What authors of code are told about the documentation that the repository expects.

documentationRule: >-
  The repository expects the documentation listed below with the code. Examples that you add are
  run: state results as `f(1) // => 2` or as doctests.

readme: |-
  If you add a public name, or change a signature that it spells out, update {{path}}, which {{what}}:
  `````
  {{shown}}
  `````

unreleasedEntry: >-
  Add one sentence for users on what changes to the unreleased section of {{path}}, in the style of
  its other entries. Others add theirs too, so keep the old text of that edit short. It begins:

  {{start}}

fragment: >-
  Create {{form}} with one sentence for users on what changes.{{sample}}

changeset: |-
  Create {{path}}, with `minor` for a feature, and `major` if it breaks its users' code:
  ---
  {{head}}
  ---

  (one sentence for users on what changes)
