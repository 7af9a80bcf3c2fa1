// Shows that a command is alive, in a live area below a terminal's output or else with an
// occasional line.
import { flat } from "../core/report/markdown.ts";
import { duration, firstActivities } from "../core/report/numbers.ts";
import type { Clock } from "../engine/ports.ts";

export interface ProgressStatus {
  /** One line each, without control characters. Empty while the command waits for a person. */
  readonly activities: readonly string[];
  readonly spent?: string;
}

export interface Progress {
  /** Shows the status until the job ends. Jobs may be nested; the innermost is shown. */
  during<T>(status: () => ProgressStatus, job: () => Promise<T>): Promise<T>;
}

interface Stream {
  write(chunk: string | Uint8Array): boolean;
  readonly isTTY?: boolean;
  readonly rows?: number;
}

interface Screen {
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly env: Readonly<Record<string, string | undefined>>;
}

const redrawMs = 250;
/** With a check each second, a line comes at least every 30 s, also on a busy machine. */
const [quietMs, checkMs] = [24_000, 1000];
const rowsMax = 12;

/** Source: ECMA-48 for erasing and moving; DEC's mode 7 for wrapping. */
const codes = { erase: "\r\x1b[J", wrapOff: "\x1b[?7l", wrapOn: "\x1b[?7h" };
const up = (rows: number): string => `\r\x1b[${rows}A`;

/** The elapsed time counts from this call. */
export function openProgress(clock: Clock, screen: Screen = process): Progress {
  const startedAt = clock.now();
  const statuses: (() => ProgressStatus)[] = [];

  function describe(): readonly string[] {
    const { activities = [], spent } = statuses.at(-1)?.() ?? {};
    if (activities.length === 0) return [];
    const head = ["working", duration(clock.now() - startedAt), ...(spent ? [spent] : [])];
    return [head.join(" · "), ...activities];
  }

  return {
    async during(status, job) {
      const isLive = screen.stdout.isTTY === true && screen.env["TERM"] !== "dumb";
      const show = isLive ? showArea : showLines;
      const end = statuses.length === 0 ? show(clock, screen, describe) : null;
      statuses.push(status);
      try {
        return await job();
      } finally {
        statuses.pop();
        end?.();
      }
    },
  };
}

/**
 * For a command whose standard output is its result. It prints each step, and shows on standard
 * error what runs within the step, and for how long.
 */
export function openSteps(clock: Clock, print: (step: string) => void, screen: Screen = process) {
  const { stdout, stderr, env } = screen;
  const progress = openProgress(clock, { stdout: stderr, stderr: stdout, env });
  let [work, since] = ["", clock.now()];
  function onWork(text: string): void {
    [work, since] = [flat(text), clock.now()];
  }
  function onStep(text: string): void {
    onWork(text);
    print(text);
  }
  const status = () => ({ activities: work ? [`${work} (${duration(clock.now() - since)})`] : [] });
  return {
    listeners: { onStep, onWork },
    during: <T>(job: () => Promise<T>): Promise<T> => progress.during(status, job),
  };
}

/** @returns a function that ends it. */
function showLines(clock: Clock, { stdout }: Screen, describe: () => readonly string[]) {
  let printedAt = clock.now();
  const unhook = beforeWrites([stdout], () => (printedAt = clock.now()));
  const stop = repeat(clock, checkMs, () => {
    if (clock.now() - printedAt < quietMs) return;
    const [head, ...activities] = describe();
    if (head) stdout.write(`${head} · ${firstActivities(activities).join("; ")}\n`);
  });
  return (): void => {
    stop();
    unhook();
  };
}

/**
 * The cursor rests above the area, and other output erases it first. So no line of that output is
 * lost, whatever the terminal has made of the area meanwhile.
 * @returns a function that ends it.
 */
function showArea(clock: Clock, { stdout, stderr }: Screen, describe: () => readonly string[]) {
  const write = stdout.write.bind(stdout);
  let [shown, isLineOpen] = ["", false];
  const erase = (): void => {
    if (shown !== "") write(codes.erase);
    shown = "";
  };
  const unhook = beforeWrites(stderr.isTTY ? [stdout, stderr] : [stdout], (chunk) => {
    erase();
    // A question waits for its answer in that line.
    if (chunk.length > 0) isLineOpen = typeof chunk !== "string" || !chunk.endsWith("\n");
  });
  const stop = repeat(clock, redrawMs, () => {
    const [head, ...activities] = isLineOpen ? [] : describe();
    const room = Math.min(rowsMax, (stdout.rows || 24) - 3);
    if (head === undefined || room < 1) return erase();
    const rows = [head, ...firstActivities(activities, room).map((line) => `  ${line}`)];
    const area = `${codes.wrapOff}\n${rows.join("\n")}${codes.wrapOn}${up(rows.length)}`;
    if (area !== shown) write(codes.erase + area);
    shown = area;
  });
  return (): void => {
    stop();
    unhook();
    erase();
  };
}

/** @returns a function that puts the streams back as they were. */
function beforeWrites(streams: readonly Stream[], hear: (chunk: string | Uint8Array) => void) {
  const restores = streams.map((stream) => {
    const write = stream.write.bind(stream);
    stream.write = (...all) => {
      hear(all[0]);
      return write(...all);
    };
    return () => (stream.write = write);
  });
  return (): void => restores.forEach((restore) => restore());
}

/** @returns a function that ends it. */
function repeat(clock: Clock, everyMs: number, work: () => void): () => void {
  const schedule = (): (() => void) =>
    clock.at(clock.now() + everyMs, () => {
      cancel = schedule();
      work();
    });
  let cancel = schedule();
  return () => cancel();
}
