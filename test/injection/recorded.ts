// What a run asked of the world: every write to GitHub, every sandbox job and every text it sent.
import { textAt, type Entry, type Path, type Tree } from "../../src/core/tree.ts";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { baseLimitMs, commandLimitMs, testLimitMs } from "../../src/core/verify/time-limits.ts";
import type { Model, Repository } from "../../src/engine/ports.ts";
import { supportAt } from "../../src/languages/table.ts";
import { config } from "./scene.ts";

export interface Recorded {
  /** One line for each write that a run may make once: kind, branch, paths with modes, target. */
  readonly writes: string[];
  /** The different comments that were written or rewritten, and the different sandbox jobs. */
  readonly kept: Set<string>;
  /** Which models were asked, for how much; variants and temperatures go by number. */
  readonly draws: Set<string>;
  /** What agents were told after their replies. */
  readonly told: Set<string>;
  /** What was sent to be read by people, with what it was. */
  readonly texts: Map<string, Set<string>>;
}

export const recorder = (): Recorded => ({
  writes: [],
  kept: new Set(),
  draws: new Set(),
  told: new Set(),
  texts: new Map(),
});

/** Titles are part of a branch's name, in an alphabet of their own: `quorum/7-whole.u1-*`. */
const named = (branch: string): string =>
  branch.replace(/^(quorum\/\d+-\w+\.u\d+)-[a-z0-9-]{1,40}$/, "$1-*");

const repairing = new WeakSet<Recorded>();

/** @param red what CI says of the first commit, until a corrector is asked. */
export function recordedRepository(
  inner: Repository,
  into: Recorded,
  red: { readonly name: string; readonly summary: string } | null,
): Repository {
  let failed: string | undefined;
  const said = (what: string, ...texts: readonly string[]): void => {
    for (const text of texts) into.texts.set(what, (into.texts.get(what) ?? new Set()).add(text));
  };
  const wrote = (...words: readonly unknown[]): void => {
    into.writes.push(words.map(String).join(" "));
  };
  return {
    ...inner,
    createBranch(branch, at) {
      wrote("branch", branch);
      return inner.createBranch(branch, at);
    },
    commit(draft) {
      const paths = draft.changes.map(({ path, entry }) => `${entry?.mode ?? "delete"} ${path}`);
      wrote("commit", named(draft.branch), draft.parents.length, ...paths.toSorted());
      said("commit", ...(draft.earlier ?? []).map(({ message }) => message), draft.message);
      return inner.commit(draft);
    },
    propose(draft) {
      wrote("pull", named(draft.head), "→", named(draft.base), draft.draft);
      said("title", draft.title);
      said("body", draft.body);
      return inner.propose(draft);
    },
    describe(number, draft) {
      wrote("describe", number, named(draft.head), "→", draft.base, draft.draft);
      said("title", draft.title);
      said("body", draft.body);
      return inner.describe(number, draft);
    },
    async checks(head) {
      const checks = await inner.checks(head);
      if (red === null || checks.length === 0 || repairing.has(into)) return checks;
      if (head !== (failed ??= head)) return checks;
      return [{ ...red, app: "ci", status: "completed", conclusion: "failure", url: null }];
    },
    merge(pass) {
      wrote("merge", pass.pull);
      return inner.merge(pass);
    },
    comment(issue, marker, body) {
      into.kept.add(`comment ${issue} ${marker}`);
      said("comment", body);
      return inner.comment(issue, marker, body);
    },
    check(draft) {
      const id = draft.externalId.replace(/[0-9a-f]{12}$/, "*");
      wrote("check", draft.name, id, draft.status, draft.conclusion);
      said("check", draft.title, `${draft.summary}\n\n${draft.text ?? ""}`);
      return inner.check(draft);
    },
  };
}

/** Jobs by command, variables and limit, and by what differs from the base in their tree. */
export function recordedSandbox(inner: Sandbox, into: Recorded, base: Tree): Sandbox {
  const changed = (tree: Tree): readonly string[] =>
    [...tree].flatMap(([path, entry]) =>
      base.get(path)?.content === entry.content ? [] : [`${entry.mode} ${path}`],
    );
  const time = { baseMs: 0, limitMs: 0 };
  // Of the base's first run, of later runs, and of a shell.
  const fixedLimits = [
    baseLimitMs(config.limits, false),
    testLimitMs(config.limits, { command: "", source: "", build: null, time }),
    commandLimitMs(config.limits),
  ];
  return {
    run(job: SandboxJob) {
      // Leaving out a build, or taking an earlier result of the base, gives a job nothing.
      const { tree, project, workspace, buildsOnDemand: _, mayReuseOutcome: _known, ...own } = job;
      if (fixedLimits.includes(own.limitMs)) own.limitMs = 0;
      // An agent may run any command, in a job that has otherwise just what a test has.
      const rest = workspace?.name ? { ...own, command: config.test, printsReport: true } : own;
      // The base commit's hash depends on the injected text, so its files stand for it.
      const given = project && {
        ...project,
        base: changed(project.base.tree),
        manifests: changed(project.manifests),
      };
      const fields = Object.entries({ ...rest, project: given }).map((one) => JSON.stringify(one));
      // Which other test files a try leaves out depends on the text of the new tests.
      const gone = [...base.keys()].filter((path) => !tree.has(path) && !path.startsWith("test/"));
      // Those that remain get Quorum's own failing test in a control, and nothing else.
      const written = [...tree].filter(([path, entry]) => !isControl(path, entry, base));
      const paths = [...changed(new Map(written)), ...gone];
      into.kept.add(`job ${fields.toSorted().join()} ${paths.toSorted().join(" ")}`);
      return inner.run(job);
    },
  };
}

function isControl(path: Path, { content }: Entry, base: Tree): boolean {
  const text = textAt(base, path);
  const add = supportAt(path)?.testing.withFailingTest;
  return text !== null && [1, 2, 3, 4].some((n) => add?.(text, n) === content);
}

export const recordedModel = (inner: Model, into: Recorded): Model => ({
  ...inner,
  sample(prompt, draw) {
    for (const { feedback } of prompt.turns ?? []) into.told.add(feedback);
    const [{ model }, { task }] = [draw, prompt.about];
    if (task.role === "examine" && task.purpose === "repair") repairing.add(into);
    into.draws.add(JSON.stringify({ model, tokensMax: prompt.outputTokensMax }));
    return inner.sample(prompt, draw);
  },
});
