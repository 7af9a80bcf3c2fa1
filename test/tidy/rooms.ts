// Who may import whom: the table of ARCHITECTURE.md §2 as data.

/** The rooms of core by floor: a room imports lower floors, and its own without a circle. */
export const floors: readonly (readonly string[])[] = [
  (
    "kernel tree layered memo encoding digest sanitize blocks spelling clip redact nearest " +
    "terminal-codes"
  )
    .split(" ")
    .map((name) => `${name}.ts`),
  ["checkout", "language", "runner", "project", "proof", "recipe"],
  ["vote", "patch", "brief", "config", "context", "script", "contract", "redflag", "style", "spec"],
  ["material", "verify", "gate", "election", "agent", "whole", "target", "convention", "risk"],
  ["comparison"],
  ["run"],
  ["report", "command"],
];

/** The pure parts of a feature, each with a room on whose floor it stands. */
const featureParts: Readonly<Record<string, string>> = {
  model: "comparison",
  prompts: "comparison",
  run: "run",
  report: "report",
};

/** Folders named after a product or a surface. Each may import the engine, core and itself. */
export const edges = [
  "git",
  "github",
  "models",
  "sqlite",
  "postgres",
  "sandbox",
  "syntax",
  "dashboard",
  "book",
  "monitoring",
] as const;

/** Packages that belong to one edge; entries may wire them. */
export const ownPackages: readonly (readonly [name: RegExp, edge: string])[] = [
  [/^(openai|@anthropic-ai\/sdk|@pydantic\/genai-prices)(\/|$)/, "models"],
  [/^(@octokit\/|probot(\/|$))/, "github"],
  [/^node:sqlite$/, "sqlite"],
  [/^pg(-boss)?(\/|$)/, "postgres"],
  [/^(web-tree-sitter|tree-sitter-|oxc-parser)/, "syntax"],
];

export type Room =
  | { readonly kind: "core"; readonly name: string; readonly floor: number }
  | { readonly kind: "engine" }
  /** Shared by edges and entries: the package's own files, and outgoing HTTP. */
  | { readonly kind: "package" }
  | { readonly kind: "edge"; readonly name: string }
  /** A file directly in src, or part of the command line or of the Action. */
  | { readonly kind: "entry"; readonly loadsLab: boolean }
  | { readonly kind: "lab" }
  | { readonly kind: "unknown"; readonly name: string };

/** The room of a file below src. */
export function roomOf(file: string): Room {
  if (file === "src/package.ts" || file === "src/http.ts") return { kind: "package" };
  if (file.startsWith("lab/") || file === "src/forge/forge.ts") return { kind: "lab" };
  const [, first = "", second = "", ...rest] = file.split("/");
  if (second === "" || ["cli", "action", "service"].includes(first)) {
    return { kind: "entry", loadsLab: file === "src/cli.ts" };
  }
  if (first === "engine") return { kind: "engine" };
  if (first === "features") {
    const part = (rest[0] ?? "").replace(/\.ts$/, "");
    if (part === "engine") return { kind: "engine" };
    const floor = floors.findIndex((names) => names.includes(featureParts[part] ?? ""));
    const name = `${second}/${part}`;
    return floor < 0 ? { kind: "unknown", name } : { kind: "core", name, floor };
  }
  if (first === "core") {
    const floor = floors.findIndex((names) => names.includes(second));
    const known = floor >= 0 && rest.length > 0 === !second.endsWith(".ts");
    return known ? { kind: "core", name: second, floor } : { kind: "unknown", name: file };
  }
  const edge = edges.find((name) => name === first);
  return edge === undefined ? { kind: "unknown", name: first } : { kind: "edge", name: edge };
}

/** @returns what is wrong with an import between two rooms and what to do instead, or null. */
export function objection(from: Room, to: Room): string | null {
  if (to.kind === "unknown") return "is a room that the table does not know";
  switch (from.kind) {
    case "entry":
      return to.kind === "lab" && !from.loadsLab ? "is in lab, which only src/cli.ts loads" : null;
    case "lab":
      return null;
    case "package":
      return "is part of the project: src/package.ts and src/http.ts import only packages";
    case "unknown":
      return "is imported by a room that the table does not know";
    case "core":
      if (to.kind !== "core") return "is outside core: pass it in as a value or a port";
      return to.floor > from.floor
        ? "is on a higher floor: move the shared part down, or pass it in as a value"
        : null;
    case "engine":
      return to.kind === "core" || to.kind === "engine"
        ? null
        : "is above the engine: declare a port in src/engine/ports.ts and let an entry wire it";
    case "edge":
      if (to.kind === "lab") return "is in lab, which only the table of verbs loads";
      if (to.kind === "entry") return "is an entry: entries import edges, never the other way";
      return to.kind === "edge" && to.name !== from.name
        ? "is another edge: let an entry wire the two, or move what both need into core"
        : null;
  }
}
