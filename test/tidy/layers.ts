// Who may import whom: the layers of docs/architecture.md as data.

/** Pure code by level. A folder imports lower levels, and its own without a circle. */
const levels: readonly (readonly string[])[] = [
  ["kernel.ts", "tree.ts", "text"],
  ["checkout", "languages", "test-output", "recipe"],
  ["patch", "brief", "config", "context", "red-flags"],
  ["verify", "ci", "election", "prompts", "comparison"],
  ["run"],
  ["report", "command"],
  ["migrations"],
];

const levelOf = (name: string): number => levels.findIndex((names) => names.includes(name));

/**
 * What a feature's folder may hold besides `engine`, and the folder of core that each counts as.
 * The first three know nothing of a run, and belong to no single folder.
 */
const featureParts: Readonly<Record<string, string | null>> = {
  settings: null,
  model: null,
  prompts: null,
  events: "run",
  state: "run",
  run: "run",
  gate: "run",
  report: "report",
};

/** The part of a feature that each file in `features/tables` counts as. */
const tableParts: Readonly<Record<string, string>> = {
  "actions.ts": "run",
  "description.ts": "report",
  "due-actions.ts": "run",
  "events.ts": "run",
  "evidence.ts": "report",
  "gate.ts": "run",
  "headline.ts": "report",
  "performers.ts": "engine",
  "plan.ts": "report",
  "replies.ts": "report",
  "started.ts": "run",
  "state.ts": "run",
  "status.ts": "report",
  "steps.ts": "run",
  "transitions.ts": "run",
  "waits.ts": "report",
};

/** Folders of core that have the parts of a feature. Their actions are in `engine/`. */
const foldersWithParts = [
  "conventions",
  "decisions",
  "editor",
  "final-pull-request",
  "held-pushes",
  "messages",
  "open-points",
  "plan-edits",
  "review-comments",
  "summary",
];

/** Packages that belong to one adapter; entries may wire them. */
export const ownPackages: readonly (readonly [name: RegExp, adapter: string])[] = [
  [/^(openai|@anthropic-ai\/sdk|@pydantic\/genai-prices)(\/|$)/, "models"],
  [/^(@octokit\/|probot(\/|$))/, "github"],
  [/^node:sqlite$/, "sqlite"],
  [/^pg(-boss)?(\/|$)/, "postgres"],
  [/^(web-tree-sitter|tree-sitter-|oxc-parser)/, "syntax"],
];

export type Layer =
  /** It may import up to the level `importsUpTo`, and be imported from `level` on. */
  | {
      readonly kind: "pure";
      readonly name: string | null;
      readonly level: number;
      readonly importsUpTo: number;
    }
  | { readonly kind: "engine" }
  /** The package's own files, which all may read, and what several adapters need. */
  | { readonly kind: "shared"; readonly isForAll: boolean }
  | { readonly kind: "adapter"; readonly name: string }
  | { readonly kind: "entry"; readonly loadsLab: boolean }
  | { readonly kind: "lab" }
  | { readonly kind: "unknown" };

function pure(name: string): Layer {
  const level = levelOf(name);
  return level < 0 ? { kind: "unknown" } : { kind: "pure", name, level, importsUpTo: level };
}

function featureLayer(part: string): Layer {
  if (part === "engine") return { kind: "engine" };
  const name = featureParts[part];
  if (name !== null) return pure(name ?? "");
  return { kind: "pure", name, level: levelOf("brief"), importsUpTo: levelOf("prompts") };
}

export function layerOf(file: string): Layer {
  if (file === "src/core/package-files.ts") return { kind: "shared", isForAll: true };
  if (/^src\/adapters\/(?:http|picture-files|read-limited)\.ts$/.test(file))
    return { kind: "shared", isForAll: false };
  if (file.startsWith("lab/")) return { kind: "lab" };
  const [, first = "", second = "", third = ""] = file.split("/");
  if (/^(?:(?:app|action|cli)\.ts|action|cli|service)$/.test(first)) {
    return { kind: "entry", loadsLab: first === "cli.ts" };
  }
  switch (first) {
    case "adapters":
      return { kind: "adapter", name: second };
    case "engine":
      return { kind: "engine" };
    case "features":
      if (second === "tables") return featureLayer(tableParts[third] ?? "");
      return featureLayer(third.replace(/\.ts$/, ""));
    case "languages":
    case "migrations":
      return pure(first);
    case "core":
      if (foldersWithParts.includes(second)) return featureLayer(third.replace(/\.ts$/, ""));
      // Pull requests are a part of a run, and their texts a part of its report.
      if (second === "pull-request") return pure(third === "report.ts" ? "report" : "run");
      return pure(second === "assembly-line" ? "run" : second);
    default:
      return { kind: "unknown" };
  }
}

/** @returns what is wrong with an import between two layers and what to do instead, or null. */
export function objection(from: Layer, to: Layer): string | null {
  if (to.kind === "unknown") return "is in a place that test/tidy/layers.ts does not know";
  if (to.kind === "shared" && to.isForAll) return null;
  switch (from.kind) {
    case "entry":
      return to.kind === "lab" && !from.loadsLab ? "is in lab, which only src/cli.ts loads" : null;
    case "lab":
      return null;
    case "shared":
      return "is part of the project: a shared file imports only packages";
    case "unknown":
      return "is imported from a place that test/tidy/layers.ts does not know";
    case "pure":
      if (to.kind !== "pure") return "is not pure: pass it in as a value or a port";
      return to.level > from.importsUpTo
        ? "is on a higher level: move the shared part down, or pass it in as a value"
        : null;
    case "engine":
      return to.kind === "pure" || to.kind === "engine"
        ? null
        : "is above the engine: declare a port in src/engine/ports.ts and let an entry wire it";
    case "adapter":
      if (to.kind === "lab") return "is in lab, which only the table of verbs loads";
      if (to.kind === "entry") return "is an entry: entries import adapters, never the other way";
      return to.kind === "adapter" && to.name !== from.name
        ? "is another adapter: let an entry wire the two, or move what both need into core"
        : null;
  }
}
