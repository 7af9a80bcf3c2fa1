// Which variables of a job are secrets: installed files that hold one are withheld from tests.
import { expect, it } from "vitest";
import { secretVariables } from "../../src/cli/ci/secrets.ts";

const value = "0123456789abcdefghij";

it.each([
  ["INPUT_MODEL-KEY", `${value}\n`, value],
  ["GH_PAT", value, value],
  ["npm_config__auth", value, value],
  ["AWS_SECRET_ACCESS_KEY", `/${value}`, `/${value}`],
  ["PIP_INDEX_URL", `https://ci:${value}@pypi.example/simple`, value],
  ["CHARTS", `https://a.example git+https://${value}@github.com/octo/charts`, value],
])("finds the secret in %s", (name, text, secret) => {
  expect(secretVariables({ [name]: text })).toEqual([secret]);
});

it.each(["INPUT_MODEL-KEY", "OPENAI_API_KEY"])("finds each model's key in %s", (name) => {
  expect(secretVariables({ [name]: `a${value},, b${value}` })).toEqual([`a${value}`, `b${value}`]);
});

it.each([
  ["OPENAI_API_KEY", "none"],
  ["PRIVATE_KEY_PATH", import.meta.filename],
  ["ACTIONS_ID_TOKEN_REQUEST_URL", `https://token.example/${value}`],
  ["DATABASE_URL", "postgres://postgres:postgres@localhost/test"],
  ["GIT_AUTHOR_EMAIL", "somebody@users.example.com"],
  // The source of packages names these.
  ["PYTHON_KEYRING_BACKEND", "keyring.backends.null.Keyring"],
  ["TOKENIZER", "google-bert/bert-base-uncased"],
])("finds none in %s", (name, text) => {
  expect(secretVariables({ [name]: text })).toEqual([]);
});
