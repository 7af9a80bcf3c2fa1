// GitHub Actions as an app, and the token that a workflow's job gets from it.
// Source: GitHub docs, "GITHUB_TOKEN".
import { makeToken } from "./auth.ts";
import { unprocessable } from "./refusal.ts";
import type { App, Installation, Permissions, Repository, Store, Token, User } from "./store.ts";
import type { World } from "./world.ts";

/** The ids that github.com has for the app, its bot and its owner. */
const ids = { app: 15_368, bot: 41_898_282, owner: 9919 };
const lifeMsMax = 24 * 3_600_000;

/** What `permissions:` can name. There is none for workflow files. */
const scopes = `actions artifact-metadata attestations checks contents deployments discussions
  id-token issues models packages pages pull-requests repository-projects security-events
  statuses`.split(/\s+/);

/** The app behind the local CI and every workflow's token; registered on first use. */
export function actionsApp(store: Store, now: number): App {
  const known = store.apps.get(ids.app);
  if (known !== undefined) return known;
  const bot: User = { id: ids.bot, login: "github-actions[bot]", type: "Bot", createdAt: now };
  const app: App = {
    id: ids.app,
    hookId: ids.app,
    slug: "github-actions",
    clientId: "Iv1.githubactions000",
    owner: { id: ids.owner, login: "github", type: "Organization", createdAt: now },
    public: true,
    bot,
    permissions: { checks: "write", contents: "write", metadata: "read" },
    events: [],
    webhookUrl: null,
    webhookSecret: "",
    publicKey: null,
    createdAt: now,
  };
  store.users.set(bot.id, bot);
  store.apps.set(app.id, app);
  return app;
}

/**
 * @param asked as a workflow names them, such as `pull-requests`; what is not named is `none`.
 * Throws 422 for a name or a level that a workflow cannot have.
 */
export function makeWorkflowToken(world: World, repository: Repository, asked: Permissions): Token {
  const { store, now } = world;
  const granted = Object.entries(asked).flatMap(([scope, level]) => {
    if (!scopes.includes(scope) || !["none", "read", "write"].includes(level)) {
      throw unprocessable(`A workflow cannot have the permission "${scope}: ${level}"`);
    }
    return level === "none" ? [] : [[scope.replaceAll("-", "_"), level] as const];
  });
  // No list shows this installation. All tokens of a repository share its id, and so its quota.
  const installation: Installation = {
    id: repository.id,
    app: actionsApp(store, now()),
    account: repository.owner,
    repositories: new Set([repository]),
    permissions: Object.fromEntries(granted),
    suspended: null,
    createdAt: now(),
  };
  const whole = { repositoryIds: null, repositoryNames: null, permissions: null };
  const made = makeToken(store, installation, whole, now());
  const token: Token = { ...made, expiresAt: now() + lifeMsMax, workflow: true };
  store.tokens.set(token.text, token);
  return token;
}
