// The Action without a stored key, as real processes, with a stand-in for GitHub's tokens and for
// Anthropic.
import { expect, it, onTestFinished } from "vitest";
import { maintainer, repository } from "../../../lab/demo/action-forge.ts";
import { setUpAction } from "../../../lab/demo/maintainer.ts";
import { openServer } from "../../../src/service/http-server.ts";
import { actionStage } from "./action-stage.ts";

const tokens = {
  request: "request-7c1e9a40d2b86f35",
  identity: "identity-53f68b2d04a9e1c7",
  access: "access-d2b86f357c1e9a40",
};

it("tells the issue of a refused exchange, goes on once trusted, and shows no token", async () => {
  const provider = { trusts: false, keys: new Set<string | undefined>() };
  const echo = { error: { message: `No credit for ${Object.values(tokens).join(" ")}` } };
  const answerTo = (path: string, key: string | undefined): readonly [number, object] => {
    if (path.startsWith("/identity")) return [200, { value: tokens.identity }];
    if (!provider.trusts) return [401, { error: "untrusted" }];
    if (path.endsWith("/oauth/token"))
      return [200, { access_token: tokens.access, expires_in: 600 }];
    provider.keys.add(key);
    return [402, echo];
  };
  const server = await openServer(
    ({ url = "", headers }, response) => {
      const [status, body] = answerTo(url, headers.authorization);
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    },
    "127.0.0.1",
    0,
  );
  onTestFinished(() => server.close());
  const stage = await actionStage({
    ACTIONS_ID_TOKEN_REQUEST_URL: `${server.url}/identity?api-version=2.0`,
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: tokens.request,
  });
  const inputs = {
    "base-url": `${server.url}/anthropic`,
    "anthropic-federation-rule-id": "fdrl_1",
    "anthropic-organization-id": "org_1",
    "anthropic-service-account-id": "svac_1",
  };
  await setUpAction(stage, "", { inputs });
  const { admin, runner } = stage;
  await stage.label("quorum");
  await runner.settled();
  expect(await admin.comments(repository, 1)).toEqual([
    expect.stringMatching(/It spent nothing[^]+Anthropic refused .+untrusted/),
  ]);

  provider.trusts = true;
  await admin.comment(repository, maintainer, 1, "/quorum status");
  await runner.settled();
  expect(stage.jobs()).toEqual(["issues.labeled failure", "issue_comment.created success"]);
  expect([...provider.keys]).toEqual([`Bearer ${tokens.access}`]);
  const shown = JSON.stringify([
    await admin.comments(repository, 1),
    await stage.runs(),
    runner.jobs,
  ]);
  expect(shown).toContain("No credit for [redacted]");
  for (const token of Object.values(tokens)) expect(shown).not.toContain(token);
});
