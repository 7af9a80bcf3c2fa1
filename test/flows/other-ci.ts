// A CI outside GitHub Actions, which reports exactly what a test tells it to.
import { z } from "zod";
import { quickFetch } from "../contract/openapi/quick-fetch.ts";
import { keys } from "../keys.ts";
import { signJwt } from "../lab/forge/stage.ts";
import { name, type Stage } from "./stage.ts";

export interface OtherCi {
  status(
    sha: string,
    context: string,
    state: "pending" | "success" | "failure",
    description?: string,
  ): Promise<void>;
  /** Creates or updates a check run; without a conclusion it is in progress. */
  check(sha: string, named: string, conclusion?: string, output?: object): Promise<void>;
}

const created = z.object({ id: z.number().optional(), token: z.string().optional() });

export async function otherCi({ forge }: Stage, slug = "other-ci"): Promise<OtherCi> {
  const permissions = { checks: "write", statuses: "write", metadata: "read" };
  const hook = { events: [], webhookUrl: null, webhookSecret: "" };
  const app = await forge.admin.createApp({ slug, permissions, keys, ...hook });
  const installation = await forge.admin.install(slug, [name]);
  const send = async (method: string, path: string, bearer: string, body: object) => {
    const headers = { authorization: `Bearer ${bearer}` };
    const init = { method, headers, body: JSON.stringify(body) };
    const answer = await quickFetch(forge.url + path, init);
    if (!answer.ok) throw new Error(`${method} ${path}: ${await answer.text()}`);
    return created.parse(await answer.json());
  };
  let kept = { token: "", until: 0 };
  const write = async (method: string, path: string, body: object) => {
    if (kept.until < Date.now()) {
      const jwt = signJwt(app.appId, app.privateKeyPem);
      const made = await send("POST", `/app/installations/${installation}/access_tokens`, jwt, {});
      kept = { token: made.token ?? "", until: Date.now() + 1_800_000 };
    }
    return await send(method, `/repos/${name}/${path}`, kept.token, body);
  };
  const open = new Map<string, number | undefined>();
  return {
    async status(sha, context, state, description) {
      await write("POST", `statuses/${sha}`, { context, state, description });
    },
    async check(sha, named, conclusion, output) {
      const key = sha + named;
      const body = conclusion ? { conclusion, output } : { status: "in_progress" };
      const id = open.get(key);
      const run = await (id === undefined
        ? write("POST", "check-runs", { name: named, head_sha: sha, ...body })
        : write("PATCH", `check-runs/${id}`, body));
      open.set(key, conclusion ? undefined : run.id);
    },
  };
}
