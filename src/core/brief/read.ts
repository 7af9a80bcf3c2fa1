// Reads a proposed brief. What Quorum can work out itself, such as ids and the order of units that
// share a file, is not asked of the agent.
import { readContract } from "../../features/contracts/model/parse-and-write.ts";
import { parsePackage, type Package } from "../../languages/packages.ts";
import { no, ok, type Result } from "../kernel.ts";
import { parseToolchain, type Toolchain } from "../recipe/toolchains.ts";
import { clipText } from "../text/clip.ts";
import { readCount } from "../text/counts.ts";
import {
  comparisons,
  isChild,
  pathsOf,
  type Brief,
  type Measure,
  type Requirement,
  type UnassignedSections,
  type Unit,
} from "./brief.ts";
import { firstLine, readFields, stripFence, type Field } from "./fields.ts";
import { claimOf, pathsOverlap } from "./unit-graph.ts";

const unitHeads = ["unit", "part", "rearrange"];
const keys = [
  ["kind", "reply", "question", "option", "setup", "package"],
  [...unitHeads, "does", "lines", "files", "context", "tests", "outdated", "after", "covers"],
  ["must", "stays", "quote", "call", "gives", "check", "measure", "contract"],
  ["sections", "unassigned"],
  ["facts", "command", "choice", "open", "likely", "or"],
  ["generate", "test", "start", "toolchain", "mechanical", "page"],
].flat();

/**
 * @param given requirements that are not the brief's to change; empty where it states its own.
 * @param hasSections whether units may name sections of a specification.
 */
export function readBrief(
  text: string,
  given: readonly Requirement[],
  hasSections = false,
): Result<Brief, string> {
  const read = briefIn(text, given);
  if (!read.ok || read.value.kind !== "change" || hasSections) return read;
  const { unassigned: _, ...brief } = read.value;
  return ok({ ...brief, units: brief.units.map(({ sections: _unused, ...unit }) => unit) });
}

/** The shell command with which a brief shows that the issue holds; empty where there is none. */
export const commandIn = (text: string): string =>
  stripFence(valueOf(readFields(text, keys, "reply"), "command")).replaceAll("\0", "");

/** A sentence of `does:` may begin with "Contract:" too. */
function fieldsIn(text: string): readonly Field[] {
  const all: Field[] = [];
  for (const { key, value } of readFields(text, keys, "reply")) {
    const last = all.at(-1);
    if (key === "contract" && !value.includes("```") && last?.key === "does")
      all.splice(-1, 1, { ...last, value: `${last.value}\n${key}: ${value}` });
    else all.push({ key, value });
  }
  return all;
}

function briefIn(text: string, given: readonly Requirement[]): Result<Brief, string> {
  const fields = fieldsIn(text).filter(
    ({ key, value }) => key !== "rearrange" || isSomething(value),
  );
  const kind = firstLine(valueOf(fields, "kind")).toLowerCase();
  if (kind === "answer" || kind === "holds") {
    const reply = clipText(valueOf(fields, "reply"), 8000);
    return reply === "" ? no("The line `reply:` is missing.") : ok({ kind, reply });
  }
  if (kind === "question") {
    const options = valuesOf(fields, "option").map((one) => clipText(one, 500));
    const question = {
      text: clipText(valueOf(fields, "question"), 1000),
      options: options.slice(0, 8),
    };
    return question.text === "" ? no("The line `question:` is missing.") : ok({ kind, question });
  }
  const groups = groupsOf(fields, unitHeads);
  if (groups.length === 0) return no("There is no line `unit:`, and no other `kind:`.");
  const setup = valuesOf(fields, "setup").map(stripFence).join("\n");
  const unassigned = unassignedIn(valuesOf(fields, "unassigned"));
  const requirements: Requirement[] = [];
  const units: Unit[] = [];
  for (const group of groups) {
    const own = (given.length > 0 ? [] : groupsOf(group, ["must", "stays"])).map((lines, i) =>
      requirementOf(lines, `R${requirements.length + i + 1}`, setup),
    );
    const named: readonly string[] = valueOf(group, "covers").match(/R\d+/gu) ?? [];
    const covered = given.filter(
      ({ id, kind: how }) => groups.length === 1 || how === "stays" || named.includes(id),
    );
    requirements.push(...own);
    const packages: Package[] = [];
    for (const line of valuesOf(group, "package").flatMap(entriesOf).filter(isSomething)) {
      const parsed = parsePackage(line);
      if (!parsed.ok) return parsed;
      packages.push(parsed.value);
    }
    const sides = startAndToolchainsIn(group);
    if (!sides.ok) return sides;
    const unit = { ...unitOf(group, [...own, ...covered], units), ...sides.value };
    units.push(packages.length === 0 ? unit : { ...unit, packages });
  }
  return ok({
    kind: "change",
    ...(unassigned.length > 0 && { unassigned }),
    requirements,
    units,
  });
}

const valuesOf = (fields: readonly Field[], key: string): readonly string[] =>
  fields.flatMap((field) => (field.key === key ? [field.value] : []));

const valueOf = (fields: readonly Field[], key: string): string => valuesOf(fields, key)[0] ?? "";

/** Each group runs from one head to the next; what stands before the first belongs to it. */
function groupsOf(fields: readonly Field[], heads: readonly string[]): readonly Field[][] {
  const starts = fields.flatMap(({ key }, i) => (heads.includes(key) ? [i] : []));
  return starts.map((start, i) => fields.slice(i === 0 ? 0 : start, starts[i + 1]));
}

const isSomething = (value: string): boolean =>
  !/^\(?(?:none|n\/a|-)?\)?\.?$|^none +[-–—(]/iu.test(value);

/** The entries of a value that is a bulleted list; otherwise its first line. */
const entriesOf = (value: string): readonly string[] =>
  /^[-*] /u.test(value)
    ? (value.match(/(?<=^ *[-*] ).*/gmu) ?? []).map(stripFence)
    : [firstLine(value)];

function requirementOf(fields: readonly Field[], id: string, setup: string): Requirement {
  const kind = fields.some(({ key }) => key === "must") ? "must" : "stays";
  const call = stripFence(valueOf(fields, "call"));
  const expected = kind === "must" ? firstLine(valueOf(fields, "gives")) : "";
  const contract = readContract(valueOf(fields, "contract"));
  return {
    id,
    kind,
    says: clipText(valueOf(fields, kind), 1000),
    quote: clipText(valueOf(fields, "quote"), 500),
    example: isSomething(call) ? { setup, call, expected, today: "" } : null,
    read: kind === "must" && /^read\b/iu.test(valueOf(fields, "check")),
    measure: measureOf(firstLine(valueOf(fields, "measure"))),
    ...(contract.ok && { contract: contract.value }),
  };
}

/** A sentence for each contract in a brief's text that `readBrief` leaves out. */
export function contractMistakes(text: string): readonly string[] {
  const fields = fieldsIn(text);
  const groups = groupsOf(fields, unitHeads).flatMap((unit) => groupsOf(unit, ["must", "stays"]));
  return groups.flatMap((group) => {
    const says = clipText(valueOf(group, "must") || valueOf(group, "stays"), 200);
    const [first, second] = valuesOf(group, "contract").filter(isSomething);
    if (second) return [`"${says}" may have one contract. Write another must or stays for more.`];
    const read = first === undefined ? null : readContract(first);
    return read && !read.ok ? [`The contract of "${says}" cannot be read. ${read.error}`] : [];
  });
}

function measureOf(text: string): Measure | null {
  const [, metric, sign, number = ""] =
    /^([a-z][\w.-]{0,79}) *([<>=]+) *(-?(?:[1-9]\d{0,2}(?:[,_]\d{3})+|\d+)(?:\.\d+)?)$/iu.exec(
      text,
    ) ?? [];
  const op = comparisons.find((one) => one === sign);
  return metric && op ? { metric, op, value: Number(number.replace(/[,_]/gu, "")) } : null;
}

function startAndToolchainsIn(
  fields: readonly Field[],
): Result<Pick<Unit, "start" | "toolchains">, string> {
  const start = firstLine(stripFence(valueOf(fields, "start"))).replace(/\p{Cc}/gu, " ");
  const named = valuesOf(fields, "toolchain")
    .flatMap(entriesOf)
    .filter(isSomething)
    .flatMap((line) => line.split(",").map(stripFence));
  const toolchains = new Set<Toolchain>();
  for (const parsed of named.map(parseToolchain)) {
    if (!parsed.ok) return parsed;
    toolchains.add(parsed.value);
  }
  return ok({
    ...(isSomething(start) && { start }),
    ...(toolchains.size > 0 && { toolchains: [...toolchains] }),
  });
}

const filesOf = (listed: readonly string[]) => listed.map((ref) => ref.replace(/\/\**$/u, ""));

function commandWorkOf(fields: readonly Field[]): Pick<Unit, "generate" | "test" | "mechanical"> {
  const commandsAt = (key: string) =>
    valuesOf(fields, key)
      .map((value) => firstLine(stripFence(value)).replace(/\p{Cc}/gu, " "))
      .filter(isSomething);
  // A path is a slip for `tests:`.
  const [commands, test] = [
    commandsAt("generate"),
    commandsAt("test").find((one) => !/^\S+\.\w+$/u.test(one)),
  ];
  const mechanical = readCount(firstLine(valueOf(fields, "mechanical"))) ?? 0;
  return {
    ...(commands.length > 0 && { generate: commands.join(" && ") }),
    ...(test && { test }),
    ...(mechanical > 0 && { mechanical }),
  };
}

/** The ids and ranges in a list such as `§2.3 (Names), 4 – 6`. */
export const refsIn = (text: string): readonly string[] =>
  text
    .replace(/\([^()]*\)|§/gu, "")
    .replace(/(?<=\w) ?(?:[-–]|\.\.| to ) ?(?=\w)/gu, "-")
    .match(/\b(?:[dx]?\d+|[A-Z]\b)(?:\.\w+)*(?:-(?:[dx]?\d+|[A-Z]\b)(?:\.\w+)*)?/gu) ?? [];

/** Reads the values of `unassigned:` lines. */
const unassignedIn = (values: readonly string[]): readonly UnassignedSections[] =>
  values
    .flatMap((value) => value.split(/\n(?=.*=>)/u))
    .map((value) => {
      const [ids = "", ...reason] = value.split(/=>|->|→/u);
      return { sections: refsIn(ids), because: clipText(reason.join(" ").trim(), 300) };
    })
    .filter(({ sections }) => sections.length > 0);

const pointsMax = 12;

function beyondIssueIn(fields: readonly Field[]): Pick<Unit, "choices" | "open" | "readings"> {
  const points = (key: string, among = fields) =>
    valuesOf(among, key)
      .flatMap((value) => (/^[-*] /u.test(value) ? entriesOf(value) : value.split("\n\n", 1)))
      .filter(isSomething)
      .slice(0, pointsMax)
      .map((one) => clipText(one, 2000));
  const [choices, open] = [points("choice"), points("open")];
  const readings = groupsOf(fields, ["open"]).flatMap((group) => {
    const [topic, [likely]] = [points("open", group).at(-1), points("likely", group)];
    return topic && likely ? { topic, options: [likely, ...points("or", group).slice(0, 3)] } : [];
  });
  return {
    ...(choices.length > 0 && { choices }),
    ...(open.length > 0 && { open }),
    ...(readings.length > 0 && { readings }),
  };
}

/** A plan's only unit need not fit any other, so the brief fixes nothing for its authors. */
export function withoutDesign(brief: Brief): Brief {
  const [only, second] = brief.kind === "change" ? brief.units : [];
  if (brief.kind !== "change" || !only || second || isChild(only)) return brief;
  const { choices: _choices, ...unit } = only;
  return { kind: "change", requirements: brief.requirements, units: [unit] };
}

/** A unit that names nothing but tests is elected like code: its tests are what ballots judge. */
export function withTestUnits(brief: Brief, isTest: (path: string) => boolean): Brief {
  if (brief.kind !== "change") return brief;
  const units = brief.units.map((unit): Unit => {
    const paths = pathsOf(unit);
    if (isChild(unit) || paths.length === 0 || !paths.every(isTest)) return unit;
    const files = [...new Set([...unit.files, ...unit.tests])];
    return { ...unit, files, tests: [], onlyTests: true };
  });
  return { ...brief, units };
}

/** Imports and tests follow the code, in files that the brief does not list. */
const rearranging = {
  duty: { kind: "refactoring" },
  mechanical: 30,
  tests: [],
  outdated: [],
} as const;

function unitOf(
  fields: readonly Field[],
  requirements: readonly Requirement[],
  earlier: readonly Unit[],
): Unit {
  const lines = (key: string) => valuesOf(fields, key).flatMap(entriesOf).filter(isSomething);
  const list = (key: string) =>
    lines(key)
      .flatMap((line) =>
        line
          .replace(/ \([^()]*\)(?=,|$)/gu, "")
          .split(",")
          .map(stripFence),
      )
      .filter(isSomething);
  const sections = refsIn(
    valuesOf(fields, "sections")
      .map((one) => one.split("\n\n", 1)[0])
      .join(),
  );
  const facts = clipText(valuesOf(fields, "facts").join("\n"), 2000);
  const [part, rearrangement] = [valueOf(fields, "part"), valueOf(fields, "rearrange")];
  const claims = (key: string) => (part === "" ? list(key) : list(key).map(claimOf));
  const unit: Unit = {
    id: `u${earlier.length + 1}`,
    title: clipText(firstLine(part || rearrangement || valueOf(fields, "unit")), 120),
    does: clipText(valueOf(fields, "does"), 6000),
    ...beyondIssueIn(fields),
    ...(/^\W*(?:yes|true)\b/iu.test(valueOf(fields, "page")) && { changesPage: true }),
    requirements: requirements.map(({ id }) => id),
    needs: (lines("after").join().match(/\d+/gu) ?? []).map((number) => `u${number}`),
    ...(sections.length > 0 && { sections }),
    files: filesOf(claims("files")),
    context: list("context"),
    ...(facts !== "" && { facts }),
    tests: claims("tests"),
    outdated: lines("outdated"),
    ...commandWorkOf(fields),
    lines: readCount(valueOf(fields, "lines")) ?? 20,
    ...(part === "" ? {} : { child: true }),
    ...(rearrangement !== "" && rearranging),
  };
  const paths = pathsOf(unit);
  const sharing = earlier.filter(
    (other) => other.duty !== undefined || pathsOverlap(pathsOf(other), paths),
  );
  const follows = sharing.map(({ id }) => id).filter((id) => !unit.needs.includes(id));
  const needs = [...new Set(unit.needs), ...follows];
  return { ...unit, needs, ...(follows.length > 0 && { follows }) };
}
