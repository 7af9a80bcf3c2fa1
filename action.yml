name: Quorum
description: Solves an issue, checks a change, or chooses between patches, by running code beside today's and comparing the results.
branding:
  icon: check-circle
  color: green
inputs:
  model-key:
    description: Key of the model server, such as OpenAI's or Anthropic's. Pass it from a secret.
    required: false
  model:
    description: Names of the models, separated by commas.
    required: false
  base-url:
    description: Address of the model server, as its provider shows it. By default that of the key's provider.
    required: false
  openai-identity-provider-id:
    description: "In place of model-key: ID of the provider at OpenAI that trusts this workflow. Needs the permission id-token."
    required: false
  openai-service-account-id:
    description: ID of the service account at OpenAI that the workflow acts as.
    required: false
  anthropic-federation-rule-id:
    description: "In place of Anthropic's key: ID of the rule that trusts this workflow. Needs the permission id-token."
    required: false
  anthropic-organization-id:
    description: ID of the organization that has that rule.
    required: false
  anthropic-service-account-id:
    description: ID of the service account at Anthropic that the workflow acts as.
    required: false
  anthropic-workspace-id:
    description: ID of the workspace. Needed only if the rule covers several.
    required: false
  workflow-token:
    description: Leave this unset. To act as another account than the workflow, use app-id and private-key.
    required: false
    default: ${{ github.token }}
  app-id:
    description: ID of a GitHub App to act as, so that CI starts without approval. Needs private-key.
    required: false
  private-key:
    description: Private key of that App. Pass it from a secret.
    required: false
  minutes:
    description: Minutes after which the job saves its work, starts the next job and ends.
    required: false
    default: "330"
  book:
    description: Path of an answer book to use instead of a model.
    required: false
  self-test:
    description: If true, only checks that the sandbox works on this runner. Needs no key.
    required: false
    default: "false"
runs:
  using: node24
  main: bin/action.js
