// Brings edits of a description to the App's real handler, again and again until it has finished.
import type { Runs } from "../../src/adapters/github/runs-port.ts";
import { makeReplyLimit } from "../../src/adapters/github/trigger/reply.ts";
import type { TriggerContext } from "../../src/adapters/github/trigger/start.ts";
import { handleTicks } from "../../src/adapters/github/trigger/ticks.ts";
import { outcomeOfFields } from "../../src/adapters/github/action/read-commands-and-labels.ts";
import { defaultLabels, parsePayload } from "../../src/adapters/github/webhook/payload.ts";
import { assert } from "../../src/core/kernel.ts";
import { openKeyedLock } from "../../src/engine/limits/queues.ts";
import { OutsideError, type Ports } from "../../src/engine/ports.ts";
import { clientOf, pullRoutes } from "./action/issues.ts";
import { threadsOn } from "./action/threads.ts";
import { deliver, minute, type Scene } from "./outside.ts";

const place = {
  repository: { installation: 1, id: 1, owner: "o", name: "n" },
  defaultBranch: "main",
};
const unused = () => Promise.reject(new Error("A tick does not need this"));

/** For one process. */
export function triggerContext(scene: Scene, ports: Ports, runs: Runs): TriggerContext {
  const { clock } = ports;
  const read = <T>(answer: () => T) =>
    new Promise<void>((resolve) => clock.at(clock.now() + 100, resolve)).then(answer);
  return {
    runs,
    clock,
    labels: defaultLabels,
    turns: openKeyedLock(),
    replyLimit: makeReplyLimit(clock),
    repository: (ref) => ports.repository(ref),
    api: () => clientOf(pullRoutes(scene.github), read).api,
    threads: () => threadsOn(scene, read),
    recentChecks: () => read(() => []),
    permission: unused,
    branches: unused,
    labeller: unused,
    discussion: unused,
    issue: unused,
  };
}

/** A lost delivery comes again, as after the App's sweep. @param context null while it is down. */
export function deliverEdit(
  scene: Scene,
  payload: object,
  context: () => TriggerContext | null,
): void {
  const own = { appId: 1, login: "quorum[bot]" };
  const event = { name: "pull_request", payload: parsePayload(payload) };
  const ticked = outcomeOfFields({ place, own, labels: defaultLabels, event }, event.name, payload);
  assert(ticked.kind === "ticked", "an edit of a box is read as a tick");
  let isHandled = false;
  const handle = async (): Promise<void> => {
    const current = context();
    try {
      if (current) await handleTicks(current, ticked).then(() => (isHandled = true));
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
    }
  };
  const send = (): void => {
    if (isHandled) return;
    deliver(scene, () => void handle());
    scene.time.at(scene.time.now() + 3 * minute, send);
  };
  send();
}
