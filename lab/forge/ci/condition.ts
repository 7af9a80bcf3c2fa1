// A job's `if:`, for a subset of GitHub's expressions. What cannot be evaluated counts as true.

interface Context {
  readonly event: string;
  readonly ref: string;
  /** Conclusions of all jobs that this one needs, directly or through others. */
  readonly needed: readonly string[];
}

/**
 * Whether a job runs. Evaluates booleans, status functions and comparisons of `github.event_name`
 * or `github.ref`, with `!`, `&&` and `||` but no grouping. Without a status function, `success()`
 * is implied.
 */
export function shouldRun(condition: string, { event, ref, needed }: Context): boolean {
  const text = condition.replace(/^\s*\$\{\{|\}\}\s*$/g, "");
  const success = needed.every((one) => one === "success" || one === "neutral");
  if (!success && !/\b(?:always|success|failure|cancelled)\(\)/.test(text)) return false;
  if (/\((?!\))/.test(text)) return true;
  const values = new Map([
    ["true", true],
    ["false", false],
    ["always()", true],
    ["success()", success],
    ["failure()", needed.some((one) => one === "failure" || one === "timed_out")],
    ["cancelled()", needed.includes("cancelled")],
  ]);
  const holds = (term: string): boolean => {
    const [, key, sign, value] = /^github\.(event_name|ref) *([=!])= *'(.*)'$/.exec(term) ?? [];
    if (key !== undefined) return ((key === "ref" ? ref : event) === value) === (sign === "=");
    return values.get(term.replace(/^! */, "")) !== term.startsWith("!");
  };
  return text.split("||").some((all) => all.split("&&").every((term) => holds(term.trim())));
}
