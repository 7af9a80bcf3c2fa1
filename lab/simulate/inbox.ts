// Brings labels and edits of a description to the App's real handlers.
import type { Runs } from "../../src/adapters/github/runs-port.ts";
import { makeReplyLimit } from "../../src/adapters/github/trigger/reply.ts";
import { requestRun, type TriggerContext } from "../../src/adapters/github/trigger/start.ts";
import { handleTicks } from "../../src/adapters/github/trigger/ticks.ts";
import { outcomeOfFields } from "../../src/adapters/github/action/read-commands-and-labels.ts";
import { defaultLabels, parsePayload } from "../../src/adapters/github/webhook/payload.ts";
import { assert } from "../../src/core/kernel.ts";
import { openKeyedLock } from "../../src/engine/limits/queues.ts";
import { OutsideError, type Ports } from "../../src/engine/ports.ts";
import { clientOf, people, pullRoutes, wording } from "./action/issues.ts";
import { threadsOn } from "./action/threads.ts";
import { hasEditors } from "./editors.ts";
import { actor, deliver, minute, type Scene } from "./outside.ts";

const place = {
  repository: { installation: 1, id: 1, owner: "o", name: "n" },
  defaultBranch: "main",
};
const unused = () => Promise.reject(new Error("No simulated issue needs this"));

/** For one process. */
export function triggerContext(scene: Scene, ports: Ports, runs: Runs): TriggerContext {
  const { clock } = ports;
  const read = <T>(answer: () => T) =>
    new Promise<void>((resolve) => clock.at(clock.now() + 100, resolve)).then(answer);
  const routes = {
    ...pullRoutes(scene.github),
    "/issues/{issue_number}/dependencies/blocked_by": () => [],
  };
  return {
    // Only a list of the issue's runs keeps a second run from starting.
    runs: scene.bug === "a run for each delivery" ? { ...runs, runsOf: () => [] } : runs,
    clock,
    labels: defaultLabels,
    turns: openKeyedLock(),
    replyLimit: makeReplyLimit(clock),
    repository: (ref) => ports.repository(ref),
    api: () => clientOf(routes, read).api,
    threads: () => threadsOn(scene, read),
    recentChecks: () => read(() => []),
    hearsTicks: () => Promise.resolve(hasEditors(scene.seed)),
    permission: (_, { id }) =>
      read(() => Object.values(people).find((one) => one.id === id)?.level ?? "none"),
    branches: unused,
    labeller: unused,
    discussion: () => read(() => []),
    issue: unused,
  };
}

/** A label whose handler fails is left to the sweep. In every fifth world, it asks for a plan. */
export async function deliverLabel(scene: Scene, context: TriggerContext, delivery: number) {
  const { seed, bug, time } = scene;
  const wish = {
    place,
    issue: { id: 7, number: 7, ...wording, author: actor, open: true, isPull: false },
    sender: actor,
    mode: seed % 5 === 2 ? "plan" : "auto",
    cause: `label ${bug === "a run for each delivery" ? delivery : 0}`,
    at: time.now(),
  } as const;
  try {
    const started = await requestRun(context, wish);
    if (!started.ok) scene.flag(`the label was refused: ${started.error}`);
  } catch (error) {
    if (!(error instanceof OutsideError)) throw error;
  }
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
