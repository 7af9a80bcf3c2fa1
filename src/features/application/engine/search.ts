// Finds out how the application starts, by the cheapest way that works: the settings, an earlier
// run's recipe, and at last the setup agent. One fixed check accepts each of them.
import { doubtAbout, sceneHarness, shownOf } from "../../../core/comparison/scene.ts";
import { digest } from "../../../core/kernel.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { SandboxProject } from "../../../core/verify/sandbox-port.ts";
import type { ActionContext, Performer } from "../../../engine/actions/context.ts";
import { setupMeansOf } from "../../../engine/actions/verification.ts";
import {
  refuseMalformed,
  refuseReply,
  type Dialogue,
  type ToolResult,
} from "../../../engine/agents/conversation.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { passingError } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import { projectOf } from "../../../engine/verification/run-sandbox.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import {
  openSetupDraft,
  talkToSetupAgent,
  type SetupAgent,
} from "../../setup-agent/engine/agent.ts";
import { setupInputsOf } from "../../setup-agent/model.ts";
import { endOf } from "../../setup-agent/prompts.ts";
import { chromiumAdvice, searchShape, withApplication, type Search } from "../model.ts";
import { applicationQuestion, failedRecipeText, readApplication } from "../prompts.ts";
import type { Application } from "../settings.ts";
import { runScene } from "./scenes.ts";

interface Bench extends ActionContext {
  readonly project: SandboxProject;
}

const noBrowser = `This machine has no Chromium. ${chromiumAdvice}`;

export const findApplication: Performer<"findApplication"> = async (action, context) => {
  const { run, trees, setups, now } = context;
  const project = await projectOf(run, trees, await trees.at(run, run.started.base.head));
  const inputs = digest(`application ${setupInputsOf(project, run.started.config)}`);
  const found = await setups.inTurn(run.started.repository?.id ?? 0, () =>
    search(inputs, { ...context, project }, setupMeansOf(action, context)),
  );
  return [{ kind: "applicationSought", at: now(), search: { ...found, inputs } }];
};

async function search(
  inputs: string,
  bench: Bench,
  means: ReturnType<typeof setupMeansOf>,
): Promise<Omit<Search, "inputs">> {
  const { run, project } = bench;
  if (!(await hasBrowser(bench))) return { because: noBrowser, isPassing: true };
  const earlier = await recallSearches(bench);
  const same = earlier.find((one) => one.inputs === inputs && !one.isPassing);
  const chosen = run.started.config.application;
  if (same?.because && !chosen) return same;
  const application = chosen ?? (same ?? earlier.find((one) => one.application))?.application;
  const tried = application && (await tryApplication(application, bench));
  if (application && !tried?.hasFailed) return { application };
  if (chosen || !means?.agent) {
    const cause = tried ? `The application's recipe fails: ${endOf(tried.text, 400)}` : null;
    return { because: cause ?? "No recipe says how the application starts.", isPassing: true };
  }
  const agent = await means.agent.open();
  const outdated = application && tried ? failedRecipeText(application, tried.text) : "";
  const answer = await askAgent(agent, bench, outdated);
  const own = typeof answer === "string" && {
    because: redact(`The setup agent could not start the application: ${answer}`),
    ...(agent.isShortOfMoney() && { isPassing: true as const }),
  };
  const found = typeof answer === "string" ? { ...own } : { application: answer };
  bench.ports.setups?.keep({ folder: searchKeyOf(project), inputs, search: { ...found, inputs } });
  return found;
}

async function hasBrowser({ project, sandbox }: Bench): Promise<boolean> {
  const recipe = { source: "", ...project.recipe, hasScenes: true } as const;
  const job = { tree: new Map(), command: "test -e /opt/playwright", limitMs: 60_000 };
  const own = { ...project, recipe, install: { ...project.install, enabled: false } };
  const outcome = requireRan(await sandbox.probe({ ...job, project: own }, 1));
  return outcome.kind === "finished" && outcome.code === 0;
}

/** A local command keeps it among the recipes for tests, under a name that no folder has. */
const searchKeyOf = ({ folder = "" }: SandboxProject): string => `/${folder}`;

/** Older runs cost time, and seldom know more. */
const runsMax = 40;

/** Newest first. */
async function recallSearches(bench: Bench): Promise<readonly Search[]> {
  const { run, ports, runs } = bench;
  const stored = ((await ports.setups?.read()) ?? [])
    .filter(({ folder }) => folder === searchKeyOf(bench.project))
    .map((one) => one.search);
  const { repository, project } = run.started;
  const ids = ports.journal.all({ repositoryId: repository?.id ?? 0 });
  for (const id of ids.filter((one) => one.startsWith(`${repository?.id}/`)).slice(0, runsMax)) {
    const other = await retryUntilLoaded(() => runs.read(id)).catch(() => null);
    // Anybody with write access can have written an imported run.
    if (!other || other.started.imported || other.started.project?.path !== project?.path) continue;
    stored.push(other.baseTests.findings?.search);
    if (other.baseTests.findings?.search?.application) break;
  }
  return stored.flatMap((one) => searchShape.safeParse(one).data ?? []);
}

const firstPage = `await look("the first page");`;

/** The fixed check: in a fresh sandbox, on a copy of the demo data, a page with content loads. */
async function tryApplication(application: Application, bench: Bench): Promise<ToolResult> {
  const { run, project, sandbox } = bench;
  const prepared = await sandbox.trials.prepare?.(withApplication(project, application));
  if (prepared?.ok === false) {
    const { because, lasting, output = "" } = prepared.error;
    if (!lasting) throw passingError(because);
    return { text: `${because}\n${endOf(output, 3000)}`, hasFailed: true };
  }
  const settings = run.started.config;
  const site = { application, settings, projectOf: async () => project, run: sandbox.probe };
  const { rows, noise, shots } = await runProbe(
    { harness: sceneHarness, script: firstPage },
    {
      tree: project.base.tree,
      sandbox: { command: (job, time) => runScene(site, job.tree, time) },
    },
  );
  const { text, images } = shownOf([], shots);
  const cause = shots[0] && (shots[0].flaw ?? doubtAbout(shots[0]));
  const problem =
    cause && `The first picture does not count: ${cause}. \`login\` may end on any page.`;
  const lines = [text, noise, ...rows.map(({ result }) => result), problem];
  return { text: lines.filter(Boolean).join("\n"), images, hasFailed: !shots[0] || !!problem };
}

const triesMax = 10;

/** @returns a recipe that has passed the check, or why there is none. */
async function askAgent(agent: SetupAgent, bench: Bench, outdated: string) {
  const { project, run } = bench;
  const memory = { last: null as Application | null, tries: 0, cause: "it tried no recipe" };
  async function attempt(application: Application): Promise<ToolResult> {
    Object.assign(memory, { last: application, tries: memory.tries + 1 });
    agent.onStep?.(`starts the application by recipe ${memory.tries}`);
    const tried = await tryApplication(application, bench);
    if (tried.hasFailed) memory.cause = endOf(tried.text, 300);
    return tried;
  }
  const dialogue: Dialogue<{ readonly kind: "solved"; readonly application: Application }> = {
    asked: applicationQuestion(project, run.baseTests.findings, outdated),
    effort: 1,
    draft: openSetupDraft(project.base.tree),
    memory: { application: memory },
    async check({ body, mode }) {
      const read = mode === "as it is" && memory.last ? null : readApplication(body);
      if (read?.ok === false) return refuseMalformed(read.error);
      const application = read?.value ?? memory.last ?? "";
      if (typeof application === "string") {
        memory.cause = clipText(application, 400);
        return { answer: spoilSample("setup", "it gave up") };
      }
      const { text, hasFailed } = await attempt(application);
      return hasFailed
        ? refuseReply("setup", text, "Improve the recipe, or give up.")
        : { answer: { kind: "solved", application } };
    },
    tools: {
      try(text) {
        const read = readApplication(text);
        if (read.ok && typeof read.value !== "string") return attempt(read.value);
        return { text: read.ok ? "Use answer." : read.error, hasFailed: true };
      },
    },
    mustAnswer: (replies) =>
      replies >= 3 * triesMax || memory.tries >= triesMax || agent.isShortOfMoney(),
  };
  const answer = await talkToSetupAgent(agent, "application", dialogue, {
    settings: run.started.config,
    tree: project.base.tree,
    leftMs: () => Infinity,
    environment: () => ({
      project: memory.last ? withApplication(project, memory.last) : project,
      setup: run.started.config.setup,
    }),
  });
  return answer.kind === "solved" ? answer.application : memory.cause;
}
