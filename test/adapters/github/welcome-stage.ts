// The edge with its store of welcomes, on a forge where the app is not installed yet.
import { expect, onTestFinished } from "vitest";
import { findRepository } from "../../../lab/forge/admin.ts";
import type { Permissions } from "../../../lab/forge/store.ts";
import { defaultPacing } from "../../../src/adapters/github/api/rate-limit.ts";
import { events, permissions } from "../../../src/adapters/github/app-manifest.ts";
import { openGithubEdge } from "../../../src/adapters/github/edge.ts";
import { defaultLabels } from "../../../src/adapters/github/webhook/payload.ts";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { openWelcomes } from "../../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import { makeContract } from "../../contract/openapi/watched.ts";
import { name, openForge, openServer, type Scene } from "../../flows/stage.ts";
import { virtualTime } from "../../flows/virtual.ts";
import { keys } from "../../keys.ts";
import { fakeRuns } from "./world.ts";

interface WelcomeScene extends Scene {
  readonly permissions?: Permissions;
  readonly accounts?: readonly string[];
}

export async function welcomeStage(scene: WelcomeScene = {}) {
  const time = virtualTime(() => made.settled());
  const made = { settled: (): Promise<void> => Promise.resolve() };
  const { forge, id } = await openForge(scene);
  const { admin } = forge;
  made.settled = () => admin.settled();
  const [receiver, contract] = [await openServer(), makeContract()];
  const webhookSecret = "a secret of good length";
  const logged: string[] = [];
  const say = (fields: object, text: string) => void logged.push(text + JSON.stringify(fields));
  const log = { debug: () => {}, info: () => {}, warn: say, error: say };
  const send = scene.wrap?.(contract.fetch) ?? contract.fetch;
  const app = { slug: "quorum", permissions: scene.permissions ?? permissions, events, keys };
  const { appId } = await admin.createApp({ ...app, webhookUrl: receiver.url, webhookSecret });
  const settings = {
    appId,
    privateKey: keys.privateKey,
    secrets: [webhookSecret],
    apiUrl: forge.url,
    labels: defaultLabels,
    pacing: defaultPacing,
    sweepMs: 86_400_000,
    accounts: scene.accounts,
    fetch: (...all: Parameters<typeof fetch>) => time.send(() => send(...all)),
  };
  const [store, runs] = [openWelcomes(":memory:"), fakeRuns()];
  /** A new process, with the same store or another. */
  const start = (kept = store) => {
    const edge = openGithubEdge(
      settings,
      runs,
      openInbox(":memory:"),
      time.clock,
      log,
      undefined,
      kept,
    );
    receiver.made.edge = edge;
    edge.start();
    return edge;
  };
  const edge = start();
  onTestFinished(() => expect(contract.problems(forge)).toEqual([]));
  return {
    ...time,
    admin,
    id,
    edge,
    store,
    logged,
    start,
    issues: (of = name) => [...(findRepository(forge.world, of)?.issues.values() ?? [])],
    labels: (of = name) => findRepository(forge.world, of)?.labels.map((one) => one.name),
    /** Creates empty repositories. @returns their names. */
    async create(count: number): Promise<string[]> {
      const names = Array.from({ length: count }, (_, i) => `r${i}`);
      for (const one of names) {
        await admin.createRepository({ owner: "octo", name: one, defaultBranch: "main" });
      }
      return names.map((one) => `octo/${one}`);
    },
  };
}
