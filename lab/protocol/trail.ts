// A path through the model, read from what model/report.pml prints.

/** Values by name, such as `run.phase` or `unit0.stage`; "0" is nothing. */
export type State = Readonly<Record<string, string>>;

export interface Step {
  /** One of the model's steps: `vote`, `begin`, `crash` and so on. */
  readonly name: string;
  readonly unit: number;
  /** The action that is in progress after it. */
  readonly action: string;
  /** The ballot, the verdict of the sandbox or of CI, or the result that is recorded. */
  readonly detail: string;
  /** The safety property that is violated by now. */
  readonly fault: string;
  readonly after: State;
  /** It is part of the cycle with which a counter-example of liveness ends. */
  readonly repeats?: true;
}

export type Trail = readonly Step[];

/** Other lines are SPIN's own. A last step that was printed only in part is left out. */
export function parseTrail(output: string): Trail {
  const [first = "", cycle = ""] = output.split("<<<<<START OF CYCLE>>>>>");
  return [...stepsIn(first), ...stepsIn(cycle).map((step): Step => ({ ...step, repeats: true }))];
}

function stepsIn(output: string): Trail {
  return output
    .split(/^step /m)
    .slice(1)
    .map(parseStep)
    .filter(({ after }) => "unit0.due" in after || "final.due" in after);
}

function parseStep(text: string): Step {
  const [first = "", ...rest] = text.split("\n");
  const own = Object.fromEntries(pairs(first));
  const after = rest.flatMap((line) => {
    const [place] = /^(?:run|final|unit\d)(?= )/.exec(line) ?? [];
    return place ? pairs(line).map(([key, value]) => [`${place}.${key}`, value] as const) : [];
  });
  const { name = "", unit = "", action = "", detail = "", fault = "" } = own;
  return { name, unit: Number(unit), action, detail, fault, after: Object.fromEntries(after) };
}

const pairs = (line: string): (readonly [string, string])[] =>
  line.split(" ").flatMap((word) => {
    const [key = "", value] = word.split("=");
    return value === undefined ? [] : [[key, value] as const];
  });

/** The step in a few words, such as `perform verify failed (unit 0)`. */
export function stepText({ name, unit, action, detail }: Step): string {
  const isOfAction = name === "begin" || name === "perform";
  const words = [name, isOfAction ? action : "0", detail].filter((word) => word !== "0");
  return words.join(" ") + (unit === 0 ? "" : ` (unit ${unit})`);
}
