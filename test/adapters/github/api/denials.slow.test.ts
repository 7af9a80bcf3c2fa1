// Each cause of a 403 is told apart from a rate limit and from the others, wherever it appears.
import { afterEach, describe, expect, it } from "vitest";
import { anything } from "../../../../src/adapters/github/api/responses.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, repo, tokensFor } from "../world.ts";

afterEach(() => nock.cleanAll());

const causes = [
  ["the `octo` organization has an IP allow list enabled", "add the server's address"],
  ["Resource protected by organization SAML enforcement.", "sign in through SSO"],
  ["This installation has been suspended", "unsuspend it"],
  ["Repository was archived so is read-only.", "unarchive it"],
] as const;
const permission = ["Resource not accessible by integration", "lacks a permission"] as const;
const remedies = [...causes, permission].map(([, remedy]) => remedy);

const call = { phase: "read", doing: "looking", shape: anything.array() } as const;
const read = { ...call, route: "GET /repos/{owner}/{repo}/labels" };
const query =
  "mutation($id: ID!) { markPullRequestReadyForReview(input: {pullRequestId: $id}) " +
  "{ clientMutationId } }";
const graphql = {
  ...call,
  route: `POST ${host}/graphql`,
  parameters: { query, variables: { id: "a" } },
  shape: anything,
};

/** The request that uses up the quota, and the header that GitHub sends with any refusal. */
const headers = {
  "x-ratelimit-remaining": "0",
  "x-ratelimit-reset": "4000000000",
  "x-accepted-github-permissions": "issues=read",
};

function refusing(message: string, given: Record<string, string>): void {
  tokensFor();
  nock(host).get(`${R}/labels`).query(true).reply(403, { message }, given);
}

function failing(error: object, given: Record<string, string> = {}): Promise<unknown> {
  tokensFor();
  nock(host)
    .post("/graphql")
    .reply(200, { data: null, errors: [error] }, given);
  return bench().api.call(graphql);
}

const places: Record<string, (message: string) => Promise<unknown>> = {
  "a token request"(message) {
    const path = `/app/installations/${repo.installation}/access_tokens`;
    nock(host).post(path).times(2).reply(403, { message }, headers);
    return bench().api.listIfPermitted(read);
  },
  "a call that expects a 403"(message) {
    refusing(message, headers);
    return bench().api.call({ ...read, expected: [403] });
  },
  "an optional list"(message) {
    refusing(message, headers);
    return bench().api.listIfPermitted(read);
  },
  "a GraphQL error": (message) => failing({ type: "FORBIDDEN", message }),
};

async function remediesIn(attempt: Promise<unknown>): Promise<readonly string[]> {
  await expect(attempt).rejects.toMatchObject({ lasting: true, retryAfterMs: null });
  const message = await attempt.catch(String);
  return remedies.filter((one) => String(message).includes(one));
}

describe.each(Object.entries(places))("at %s", (_place, attempt) => {
  it.each(causes)("%s", async (message, remedy) => {
    expect(await remediesIn(attempt(message))).toEqual([remedy]);
  });
});

it("single sign-on is also recognized by its header", async () => {
  refusing("Forbidden", { "x-github-sso": "required; url=https://github.test/sso" });
  expect(await remediesIn(bench().api.call(read))).toEqual(["sign in through SSO"]);
});

it("only a missing permission is called one", async () => {
  const [message, remedy] = permission;
  expect(await remediesIn(failing({ type: "FORBIDDEN", message }))).toEqual([remedy]);
  refusing("Forbidden", { "x-accepted-github-permissions": "issues=read" });
  expect(await remediesIn(bench().api.call(read))).toEqual([]);
});

describe("a GraphQL error with status 200", () => {
  it("that is a rate limit is waited for", async () => {
    const limit = { type: "RATE_LIMITED", message: "API rate limit exceeded" };
    await expect(failing(limit, { "retry-after": "9" })).rejects.toMatchObject({
      lasting: false,
      retryAfterMs: 9000,
    });
  });

  it("that is GitHub's own fault leaves a mutation's outcome open", async () => {
    const attempt = failing({ message: "Something went wrong while executing your query." });
    await expect(attempt).rejects.toMatchObject({ lasting: false, outcome: "unknown" });
  });

  it("of another kind is left to the caller", async () => {
    expect(await failing({ type: "UNPROCESSABLE", message: "No." })).toMatchObject({ ok: true });
  });
});
