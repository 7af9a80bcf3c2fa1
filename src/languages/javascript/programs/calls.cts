// Recorded calls as data: how they are written, and the places in them that can be varied.

export type Term =
  | null
  | boolean
  | number
  | string
  | Term[]
  | { fields: [key: string, value: Term][] }
  | { code: string }
  | Call;

export interface Call {
  /** A file as recorded, and later the name under which it is imported. Empty for a global. */
  from: string;
  steps: Step[];
}

/** Reads a member, calls, or both. */
export interface Step {
  key?: string;
  args?: Term[];
  isNew?: boolean;
  /** The next step has the same receiver, not this step's result. */
  isAside?: boolean;
}

export interface Place {
  /** The same for one parameter or option in all calls. A list of arguments ends with "(". */
  slot: string;
  term: Term;
  /** The whole call with another term here. */
  put(term: Term): Call;
}

const isCall = (term: Term): term is Call => "steps" in Object(term);
const hasFields = (term: Term): term is Extract<Term, { fields: unknown }> =>
  "fields" in Object(term);
const isName = (key: string) => /^[a-z_$][\w$]*$/i.test(key);

function writeString(text: string): string {
  const run = /(.{1,8}?)\1{15,}/s.exec(text);
  if (!run?.[1]) return JSON.stringify(text);
  const [before, after] = [text.slice(0, run.index), text.slice(run.index + run[0].length)];
  const repeated = `${JSON.stringify(run[1])}.repeat(${run[0].length / run[1].length})`;
  return [before && JSON.stringify(before), repeated, after && writeString(after)]
    .filter(Boolean)
    .join(" + ");
}

function writeCall({ from, steps }: Call): string {
  const statements: string[] = [];
  let [text, variable] = [from, ""];
  for (const { key, args, isNew, isAside } of steps) {
    if (isAside && text !== variable) {
      variable = "it" + (statements.length || "");
      statements.push(`const ${variable} = ${text};`);
      text = variable;
    }
    let next = text;
    if (key !== undefined) next += isName(key) ? (text && ".") + key : `[${JSON.stringify(key)}]`;
    if (isNew) next = next.includes("(") ? `new (${next})` : `new ${next}`;
    if (args) next += `(${args.map(write).join(", ")})`;
    if (isAside) statements.push(next + ";");
    else text = next;
  }
  return statements.length > 0 ? `(() => { ${statements.join(" ")} return ${text}; })()` : text;
}

/** The term as an expression. */
function write(term: Term): string {
  if (typeof term === "string") return writeString(term);
  if (term === null || typeof term !== "object") return String(term);
  if (Array.isArray(term)) return `[${term.map(write).join(", ")}]`;
  if ("code" in term) return term.code;
  if ("steps" in term) return writeCall(term);
  const fields = term.fields.map(
    ([key, one]) => `${isName(key) ? key : JSON.stringify(key)}: ${write(one)}`,
  );
  return fields.length > 0 ? `{ ${fields.join(", ")} }` : "{}";
}

/** Names the function that a step calls, by the first call of the chain and the step's own key. */
function targetOf({ from, steps }: Call, at = steps.length - 1): string {
  const first = steps.findIndex(({ args }) => args);
  const name = [from, ...steps.slice(0, first + 1).flatMap(({ key }) => key ?? [])].join(".");
  return at > first ? `${name}().${steps[at]?.key ?? ""}` : name;
}

/** The term itself, and then every place inside it. */
function placesOf(term: Term, slot = "", put = (one: Term) => one as Call): Place[] {
  let inner: Place[] = [];
  if (Array.isArray(term)) {
    inner = term.flatMap((item, at) =>
      placesOf(item, slot + (slot.endsWith("(") ? at : "[]"), (one) => put(term.with(at, one))),
    );
  } else if (hasFields(term)) {
    inner = term.fields.flatMap(([key, value], at) =>
      placesOf(value, `${slot}{${key}}`, (one) =>
        put({ fields: term.fields.with(at, [key, one]) }),
      ),
    );
  } else if (isCall(term)) {
    inner = term.steps.flatMap((step, at) => {
      const putArgs = (args: Term) =>
        put({ ...term, steps: term.steps.with(at, { ...step, args: args as Term[] }) });
      return step.args ? placesOf(step.args, targetOf(term, at) + "(", putArgs) : [];
    });
  }
  return [{ slot, term, put }, ...inner];
}

const api = { hasFields, isCall, placesOf, targetOf, write };
export type Calls = typeof api;
module.exports = api;
