name: Quorum check
description: Runs a change beside its base, and shows the calls that it breaks. Needs no secret.
inputs:
  path:
    description: Folder of the checkout, if actions/checkout was given one.
    required: false
  base:
    description: Branch or commit to compare with. By default the event says which.
    required: false
  test:
    description: The test command. By default it is detected.
    required: false
  model-key:
    description: Key of a model server, from a secret. If it is empty, no model is used.
    required: false
  model:
    description: Names of the models, separated by commas.
    required: false
  base-url:
    description: Address of the model server, as its provider shows it. By default that of the key's provider.
    required: false
  workflow-token:
    description: Leave this unset. It is used only to fetch the base.
    required: false
    default: ${{ github.token }}
outputs:
  verdict:
    description: passed, regression or unjudged. Empty if the check could not run.
runs:
  using: node24
  main: main.js
