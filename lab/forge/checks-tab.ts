// The Checks tab of a commit: its buttons, "Re-run" and "Re-run all checks", used by a person.
import { findRepository } from "./admin.ts";
import { checkRunEvent, suiteEvent, type Scene } from "./events.ts";
import { notFound } from "./refusal.ts";
import { userByLogin, type CheckRun } from "./store.ts";
import { inTurn, type World } from "./world.ts";

/** The newest check run of a name on a commit, in the repository `owner/name`. */
interface ShownCheck {
  readonly repository: string;
  readonly sha: string;
  readonly name: string;
}

export type ChecksTab = ReturnType<typeof makeChecksTab>;

/** Anybody may click: an app has to check the sender itself. Unknown names throw 404. */
export function makeChecksTab(world: World) {
  const click = async (
    check: ShownCheck,
    as: string,
    job: (scene: Scene, run: CheckRun) => Promise<void> | void,
  ): Promise<void> => {
    const { repository, run } = find(world, check);
    const user = userByLogin(world.store, as);
    if (user === null) throw notFound();
    const scene = { world, repository, actor: { user, app: null } };
    await inTurn(repository, async () => await job(scene, run));
  };
  return {
    /** Whether a push creates a suite for an app. `locked`: it does, and no app can change that. */
    setAutoSuites(name: string, appId: number, setting: "on" | "off" | "locked"): void {
      const repository = findRepository(world, name);
      if (repository === null) throw notFound();
      const others = repository.autoSuites ?? [];
      repository.autoSuites = new Map([...others, [appId, setting !== "off"]]);
      if (setting === "locked") repository.autoSuitesLocked = true;
    },
    /** The labels of its buttons. */
    buttons: (check: ShownCheck): readonly string[] =>
      buttonsOf(find(world, check).run).map(({ label }) => label),
    press: (check: ShownCheck, as: string, label: string): Promise<void> =>
      click(check, as, (scene, run) => {
        const button = buttonsOf(run).find((one) => one.label === label);
        if (button === undefined) throw notFound();
        const more = { requested_action: { identifier: button.identifier } };
        checkRunEvent(scene, run, "requested_action", more);
      }),
    /** Source: GitHub docs, "Rerequest a check run": only the suite is reset, not the run. */
    rerun: (check: ShownCheck, as: string, what: "run" | "suite"): Promise<void> =>
      click(check, as, async (scene, run) => {
        run.suite.status = "queued";
        run.suite.conclusion = null;
        run.suite.updatedAt = world.now();
        if (what === "run") checkRunEvent(scene, run, "rerequested");
        else await suiteEvent(scene, run.suite, "rerequested");
      }),
  };
}

function find(world: World, { repository: name, sha, name: named }: ShownCheck) {
  const repository = findRepository(world, name);
  const runs = [...(repository?.runs.values() ?? [])];
  const run = runs.findLast((one) => one.suite.headSha === sha && one.name === named);
  if (repository === null || run === undefined) throw notFound();
  return { repository, run };
}

/** Source: GitHub docs, "Check runs and requested actions": they appear once the run completes. */
const buttonsOf = (run: CheckRun) => (run.status === "completed" ? (run.buttons ?? []) : []);
