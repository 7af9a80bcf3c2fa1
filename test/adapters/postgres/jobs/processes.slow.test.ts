// One issue through real worker processes: its owner has no sandbox, and the other one is killed.
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { openGithub } from "../../../../lab/cluster/github.ts";
import { openModelServer } from "../../../../lab/cluster/model.ts";
import { freePort } from "../../../../lab/cluster/ports.ts";
import { inScope } from "../../../../lab/cluster/scope.ts";
import { demand } from "../../../../lab/month/program.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import { shardOf } from "../../../../src/adapters/postgres/schema.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { started, tearDown } from "../../../cli/verbs/app.ts";
import { quickPace, withoutSandbox } from "../../../service/quick.ts";
import { until } from "../../../until.ts";
import { isolates } from "../../sandbox/opened.ts";
import {
  connect,
  hasPostgres,
  leaveShards,
  needsPostgres,
  outwait,
  usePostgres,
  workerIdOf,
} from "../stage.ts";
import { emptied } from "./stage.ts";

afterEach(tearDown);
const postgres = usePostgres();

it.skipIf(!hasPostgres || !isolates)(
  `workers resolve an issue together, and a killed one costs no retry${needsPostgres}`,
  () =>
    inScope(async (scope) => {
      const [url, port] = [await postgres.create(), await freePort()];
      const [db, github] = [await connect(url), await openGithub(scope, 1, port)];
      const onCall = (by: string) => {
        if (by === "killed") killed.child.kill("SIGKILL");
      };
      const model = await openModelServer(0, onCall);
      scope.atEnd(model.close);
      const start = (name: string, more: Readonly<Record<string, string>>) =>
        started({
          ...github.variables,
          ...quickPace,
          QUORUM_DATABASE_URL: url,
          QUORUM_DATA: join(scope.folder, name),
          QUORUM_WRITE_SPACING_MS: "0",
          GITHUB_API_URL: github.forge.url,
          OPENAI_BASE_URL: model.url,
          OPENAI_API_KEY: name,
          ...more,
        });
      const joined = (app: ReturnType<typeof start>) =>
        until("it joins", () => app.said().includes("joined"));
      const helper = (name: string) => start(name, { PORT: "0", QUORUM_ROLE: "worker" });
      await leaveShards(db, []);
      // A worker reads at its start whether any has a sandbox, and after that only now and then.
      const killed = helper("killed");
      await joined(killed);
      const owner = start("owner", { PORT: String(port), ...withoutSandbox });
      await joined(owner);
      expect(owner.said()).toContain("no sandbox: other workers run its jobs");
      const [name = "", id = 0] = [...github.repositories].at(0) ?? [];
      const give = "update quorum.shard set worker = $1 where id in (0, $2)";
      await db.query(give, [workerIdOf(owner), shardOf(id)]);

      const { admin } = github.forge;
      // The owner makes model calls too, and by chance it may take all those of one issue.
      let issues = 0;
      const areDone = async () => (await github.attend()) === issues;
      await until("the helper is killed in a call", async () => {
        if (killed.child.killed || !(await areDone())) return killed.child.killed;
        issues += 1;
        const text = { title: "Add", body: demand(`add${issues}`, 11) };
        const issue = await admin.createIssue(name, "ann", text);
        await admin.labelIssue(name, "ann", issue, defaultLabels.auto);
        return false;
      });
      const last = helper("last");
      await killed.ended;
      await outwait(db, killed);
      await until("the issue is done", areDone);

      const rows = await db.query<{ body: string }>("select body from quorum.event");
      const events = rows.flatMap(({ body }): Event[] => JSON.parse(body));
      const of = (kind: string) => events.filter((event) => event.kind === kind);
      expect(of("started")).toMatchObject(
        Array.from({ length: issues }, () => ({ sandboxed: true })),
      );
      expect(of("called")).toContainEqual(expect.objectContaining({ interrupted: true }));
      expect([...of("actionFailed"), ...of("resumed")]).toEqual([]);
      expect(of("verified")).toHaveLength(issues);
      await emptied(db);
      expect(await Promise.all([owner.stop(), last.stop()])).toEqual([0, 0]);
      expect(owner.said() + last.said()).not.toMatch(/"level":(?:50|"error")/);
    }),
  300_000,
);
