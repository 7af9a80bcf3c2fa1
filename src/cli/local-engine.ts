// The engine of a local run, with the settings that the command line overrides.
import { machineClock, machineTimeSlices } from "../adapters/clock.ts";
import type { SqliteJournal } from "../adapters/sqlite/journal.ts";
import { openSyntax } from "../adapters/syntax/open.ts";
import type { BudgetAmount } from "../core/run/spend.ts";
import type { Pace, Started } from "../core/run/started.ts";
import type { Tree } from "../core/tree.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import { openAgents } from "../engine/agents/microagents.ts";
import type { Log, Watcher } from "../engine/log.ts";
import type { Model, Ports } from "../engine/ports.ts";
import { openIndexes } from "../engine/tree/indexes.ts";
import { openRuns } from "../service/runs.ts";
import type { CostHistory } from "./cost-history.ts";
import { terminalLog } from "./terminal.ts";

export interface LocalSettings {
  /** Where the journal is kept. */
  readonly folder: string;
  readonly model: Model;
  readonly models: readonly string[];
  readonly sandbox: Sandbox | null;
  readonly seed: string;
  /** Where the base has been read already. */
  readonly reading?: SyntaxReaders;
  /** Absent for the demo and for answer books, whose runs say nothing about real costs. */
  readonly costs?: CostHistory;
  readonly setups?: Ports["setups"];
  readonly hasSetupAgent?: boolean;
  /** The test command in place of the repository's own; null = as configured there. */
  readonly test: string | null;
  /** A limit in place of the repository's own. */
  readonly budget?: BudgetAmount | null;
}

interface Listeners {
  readonly watch: Watcher;
  /** The journal cannot be written. */
  readonly broken: (error: unknown) => void;
}

/** The tests on the base have run for a while when a local run starts. */
const localPace: Pace = { quietMs: 400, pollMs: 1500, publishMs: 600, trialMs: 2000 };

/** @param own the journal, which the caller opens and closes. */
export async function openLocalEngine(
  work: LocalSettings,
  repository: Ports["repository"],
  own: SqliteJournal,
  { watch, broken }: Listeners,
) {
  let failed = false;
  const journal = withFailureReports(own, (error) => {
    failed = true;
    broken(error);
  });

  const { syntax, turns, indexes } = work.reading ?? (await openReading());
  const { model, sandbox, setups, models, seed, hasSetupAgent = false } = work;
  const ports = { clock: machineClock, journal, model, sandbox, setups, repository };
  const agents = openAgents(syntax, turns, models, indexes);
  const terminal = terminalLog("error");
  const log: Log = {
    ...terminal,
    error(fields, message) {
      // A journal failure is reported once, with its remedy, at the end of the command.
      if (!failed) terminal.error(fields, message);
    },
  };
  const frame = { ports, agents, log, pace: localPace, models, seed, watch, hasSetupAgent };
  const { engine, runs } = openRuns({ ...frame, costs: work.costs?.read() ?? [] });
  return { engine, runs: withOverrides(runs, work) };
}

type Facade = ReturnType<typeof openRuns>["runs"];

/**
 * `--test` stands in for the repository's own test command; `approval: always` waits for nobody,
 * as whoever started the run is at the terminal, where nothing of theirs is merged.
 */
function withOverrides(runs: Facade, { test, budget }: LocalSettings): Facade {
  const own = (config: Started["config"]): Started["config"] => ({
    ...config,
    approval: "label",
    test: test ?? config.test,
    budget: { ...config.budget, ...(budget && { [budget.limit]: budget.amount }) },
  });
  return {
    ...runs,
    terms: (config) => runs.terms(own(config)),
    start(started) {
      return runs.start({
        ...started,
        mode: "auto",
        config: own(started.config),
        ...(test !== null && { testSource: "--test" }),
      });
    },
  };
}

/** Reports journal failures to the caller, so that the command exits instead of waiting. */
function withFailureReports(journal: SqliteJournal, broken: Listeners["broken"]): SqliteJournal {
  const fail = (error: unknown): never => {
    broken(error);
    throw error;
  };
  const tell = <T>(job: () => T): T => {
    try {
      return job();
    } catch (error) {
      return fail(error);
    }
  };
  return {
    ...journal,
    append: (...fact) => tell(() => journal.append(...fact)),
    end: (run) => tell(() => journal.end(run)),
    flush: () => journal.flush().catch(fail),
  };
}

// The parsers and indexes of a local run, which can read the base while its tests are running.

type SyntaxReaders = Awaited<ReturnType<typeof openReading>>;

/** @param ended aborted when the command is over, so that reading does not delay its exit. */
async function openReading(ended?: AbortSignal) {
  const [syntax, turns] = [await openSyntax(), machineTimeSlices()];
  const pass = (): Promise<void> => turns.pass().then(() => ended?.throwIfAborted());
  return { syntax, turns, indexes: openIndexes(syntax, { ...turns, pass }) };
}

/** Starts reading once, in the background. After a failure the run reads the tree itself. */
export function readAhead(ended: AbortSignal) {
  let reading: Promise<SyntaxReaders> | undefined;
  const open = (): Promise<SyntaxReaders> => (reading ??= openReading(ended));
  const start = (tree: Tree): void =>
    void open()
      .then(({ indexes }) => indexes.of(tree))
      .catch(() => undefined);
  return { open, start };
}
