// The dashboard in the role `web`, which has only the database.
import { afterEach, expect, it } from "vitest";
import { name, stage, started, tearDown } from "../../cli/verbs/app.ts";
import { withoutSandbox } from "../../service/quick.ts";
import { until } from "../../until.ts";
import { hasPostgres, needsPostgres, usePostgres } from "../postgres/stage.ts";
import { textOf } from "./stage.ts";

afterEach(tearDown);
const postgres = usePostgres();
const token = "3f1e9a40d2b86f3501237c1e9a40d2b8";

it.skipIf(!hasPostgres)(`shows the inbox, the workers and their runs${needsPostgres}`, async () => {
  const { forge, issue, ...scene } = await stage();
  const env = { ...scene.env, ...withoutSandbox, QUORUM_DATABASE_URL: await postgres.create() };
  const own = { OPENAI_BASE_URL: "", QUORUM_DASHBOARD_PORT: "0", QUORUM_DASHBOARD_TOKEN: token };
  const web = started({ ...env, ...own }, { args: ["--role", "web"] });
  await web.listens;
  const origin = /"operator":"([^"]+)"/.exec(web.said())?.[1] ?? "";
  const form = { method: "POST", body: `token=${token}`, redirect: "manual" } as const;
  const { headers } = await fetch(origin, { ...form, headers: { origin } });
  const cookie = headers.get("set-cookie")?.split(";")[0] ?? "";
  const shows = (path: string, pattern: RegExp) =>
    until(`${path} shows ${pattern.source}`, async () => {
      const page = await fetch(origin + headers.get("location") + path, { headers: { cookie } });
      expect(page.status, web.said()).toBe(200);
      return pattern.test(textOf(await page.text()));
    });

  await forge.admin.labelIssue(name, "octo", issue, "quorum");
  await shows("/health", / [1-9] waiting .* 64 shards without a worker/);
  started({ ...env, PORT: "0" }, { args: ["--role", "worker"] });
  await shows("", /Add b/);
  await shows("/health", / 0 waiting .* Calls to model .* worker 64 Alive/);
  expect((await fetch(`${scene.url}/dashboard`)).status).toBe(404);
});
