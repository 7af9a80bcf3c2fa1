// The rules that no compiler checks: who imports whom, sizes, banned words, the lockfile.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { corePackages, tryOutPackages } from "../src/adapters/github/takeover/try-out.ts";
import { layerOf, objection, ownPackages, type Layer } from "./tidy/layers.ts";
import {
  circle,
  isNode,
  lineAt,
  nodesBelow,
  sources,
  top,
  type Node,
  type Source,
} from "./tidy/source.ts";

const shipped = sources("src", "lab");
const all = [...shipped, ...sources("test", "scripts")];

const functionLinesMax = 60;
const columnsMax = 100;

/** Every file's complaints, each as `file:line what to do instead`. */
const complaints = (
  files: readonly Source[],
  of: (source: Source) => readonly string[],
): readonly string[] => files.flatMap((source) => of(source).map((one) => `${source.file}${one}`));

describe("imports", () => {
  it("run entries → adapters → engine → pure code, and inside that by level", () => {
    const wrong = complaints(shipped, (source) =>
      source.imports.flatMap(({ file }) => {
        if (file === null) return [];
        const because = objection(layerOf(source.file), layerOf(file));
        return because === null ? [] : [` imports ${file}, which ${because}`];
      }),
    );
    expect(wrong).toEqual([]);
  });

  it("reach no higher level through the model or the prompts of a feature", () => {
    const byName = new Map(shipped.map((source) => [source.file, source]));
    const isPassed = (layer: Layer): boolean => layer.kind === "pure" && layer.name === null;
    const wrong = complaints(shipped, ({ file: start }) => {
      const from = layerOf(start);
      if (from.kind !== "pure" || isPassed(from)) return [];
      const reached = new Set([start]);
      for (const file of reached) {
        if (file !== start && !isPassed(layerOf(file))) continue;
        for (const one of byName.get(file)?.imports ?? []) if (one.file) reached.add(one.file);
      }
      const higher = [...reached].filter((file) => objection(from, layerOf(file)) !== null);
      return higher.map((file) => ` reaches ${file}, which is on a higher level`);
    });
    expect(wrong).toEqual([]);
  });

  it("make no circle, neither between files nor between folders of pure code", () => {
    expect(circle(shipped)).toBeNull();
    const folders = shipped.flatMap((source) => {
      const layer = layerOf(source.file);
      if (layer.kind !== "pure" || layer.name === null) return [];
      const imports = source.imports.map((one) => {
        const to = one.file === null ? null : layerOf(one.file);
        const other = to?.kind === "pure" && to.name !== layer.name ? to.name : null;
        return { ...one, file: other };
      });
      return [{ ...source, file: layer.name, imports }];
    });
    const merged = [...new Set(folders.map((layer) => layer.file))].map((file) => ({
      file,
      lines: [],
      comments: [],
      nodes: [],
      imports: folders.filter((layer) => layer.file === file).flatMap((layer) => layer.imports),
    }));
    expect(circle(merged)).toBeNull();
  });

  it("let the migrations import no rule that may still change", () => {
    // Besides text helpers: the defaults for settings that a journal lacks, and today's format.
    const stable = [
      "kernel",
      "text/",
      "comparison/pasteable-calls",
      "config/settings",
      "run/started",
    ];
    const allowed = ["src/migrations/", ...stable.map((start) => `src/core/${start}`)];
    const wrong = complaints(shipped, ({ file: from, imports }) =>
      imports.flatMap(({ file, isErased }) => {
        const isRule = file !== null && !isErased && !allowed.some((one) => file.startsWith(one));
        return isRule && from.startsWith("src/migrations/") ? ` imports ${file}` : [];
      }),
    );
    expect(wrong).toEqual([]);
  });

  it("let only the journal's edge import the migrations, and fold stored events", () => {
    const edge = "src/engine/journal/edge.ts";
    // The others fold events that they have just made.
    const folders = [
      edge,
      "src/engine/engine.ts",
      "src/engine/requests/messages.ts",
      "src/features/backlog/engine.ts",
    ];
    // Stored data that is no journal has one reader each.
    const readers = new Map([
      ["src/adapters/git/copy.ts", "src/migrations/forge-state.ts"],
      ["src/engine/agents/conversation.ts", "src/migrations/conversation.ts"],
    ]);
    const wrong = complaints(shipped, ({ file: from, imports }) =>
      imports.flatMap(({ file }) => {
        if (file && file === readers.get(from)) return [];
        const isWrong = file?.startsWith("src/migrations/")
          ? ![edge, "src/engine/journal/facts.ts"].includes(from) &&
            !from.startsWith("src/migrations/")
          : file === "src/core/run/evolve.ts" && from.startsWith("src/") && !folders.includes(from);
        return isWrong ? ` imports ${file}` : [];
      }),
    );
    expect(wrong).toEqual([]);
  });

  it("load no package in the takeover's sandbox that is missing there", () => {
    const importsOf = new Map(shipped.map(({ file, imports }) => [file, imports]));
    const loaded = new Set(["src/adapters/github/takeover/try-out-program.ts"]);
    const packages = new Set<string>();
    for (const one of loaded) {
      for (const { file, from, isErased } of importsOf.get(one) ?? []) {
        if (isErased || from.startsWith("node:")) continue;
        if (file) loaded.add(file);
        else packages.add(from);
      }
    }
    const isThere = (from: string) =>
      tryOutPackages.some((one) => `${from}/`.startsWith(`${one}/`));
    expect(packages).toContain("zod");
    expect([...packages].filter((from) => !isThere(from))).toEqual([]);
  });

  it("take from packages only what the layer may use", () => {
    const wrong = complaints(shipped, (source) =>
      source.imports.flatMap(({ from, file }) => {
        if (file !== null) return [];
        const layer = layerOf(source.file);
        if (layer.kind === "pure") {
          if (from.startsWith("node:")) return [];
          const fine = corePackages.some((name) => from === name || from.startsWith(`${name}/`));
          return fine ? [] : [` imports ${from}; pure code has only ${corePackages.join(", ")}`];
        }
        const owner = ownPackages.find(([name]) => name.test(from))?.[1];
        if (owner === undefined || layer.kind === "entry" || layer.kind === "lab") return [];
        if (layer.kind === "adapter" && layer.name === owner) return [];
        return [` imports ${from}, which only src/adapters/${owner} uses: ask it through a port`];
      }),
    );
    expect(wrong).toEqual([]);
  });

  it("take from Node's modules only what does no I/O, if the code is pure", () => {
    const allowed = ["node:crypto hash", "node:crypto createHash", "node:path posix"];
    const pure = shipped.filter(({ file }) => layerOf(file).kind === "pure");
    const wrong = complaints(pure, ({ lines, imports }) => {
      const named = [...lines.join("\n").matchAll(/^import \{([^}]*)\} from "(node:.+)";$/gm)];
      if (named.length < imports.filter(({ from }) => from.startsWith("node:")).length)
        return [" imports a whole module of Node: name what it needs"];
      return named
        .flatMap(([, names = "", from]) => names.split(",").map((one) => `${from} ${one.trim()}`))
        .filter((one) => !allowed.includes(one))
        .map((one) => ` imports ${one}; pure code has only ${allowed.join(", ")}`);
    });
    expect(wrong).toEqual([]);
  });

  it("name files that exist, with their ending; nothing in src imports a test", () => {
    const known = new Set(all.map((source) => source.file));
    const wrong = complaints(all, (source) =>
      source.imports.flatMap(({ file, from }) => {
        if (file === null || from.endsWith(".json")) return [];
        const reach = shipped.includes(source) ? /^(src|lab)\// : /^(src|lab|test|scripts)\//;
        if (!reach.test(file)) return [` imports ${from}, which is out of its reach`];
        return known.has(file) ? [] : [` imports ${from}, which is no TypeScript file`];
      }),
    );
    expect(wrong).toEqual([]);
  });
});

describe("files", () => {
  it(`have at most ${columnsMax} columns, inline snapshots aside`, () => {
    const wide = complaints(all, ({ file, lines, nodes }) => {
      const text = lines.join("\n");
      const snapshots = file.endsWith(".test.ts") ? templates(nodes, text) : [];
      return lines.flatMap((line, i) =>
        line.length > columnsMax && !snapshots.some(([a, b]) => a <= i + 1 && i + 1 <= b)
          ? [`:${i + 1} has ${line.length} columns: break the line`]
          : [],
      );
    });
    expect(wide).toEqual([]);
  });

  it("register hooks only where each test file runs them: one process runs many", () => {
    const once = complaints(all, ({ file, lines }) =>
      file.endsWith(".test.ts") || file === "test/setup.ts"
        ? []
        : lines.flatMap((line, i) =>
            /^(?:(?:before|after)(?:Each|All)\(|vi\.|fc\.configureGlobal)/.test(line)
              ? [`:${i + 1} runs once in a process: let each test file call it, or test/setup.ts`]
              : [],
          ),
    );
    expect(once).toEqual([]);
  });

  it("open with a sentence that says what they are", () => {
    const mute = complaints(all, ({ lines }) => {
      const first = lines.findIndex((line) => !line.startsWith("#!"));
      const after = lines.slice(first).findIndex((line) => !line.startsWith("//"));
      const header = lines.slice(first, first + after).join(" ");
      return /^\/\/ \S.*[.:?]$/.test(header) ? [] : [" does not open with `// ` and a sentence"];
    });
    expect(mute).toEqual([]);
  });

  it(`hold no function above ${functionLinesMax} lines, the functions inside it counted apart`, () => {
    const long = complaints(shipped, ({ lines, nodes }) => {
      const text = lines.join("\n");
      const functions = nodes.filter(isFunction).map(({ start, end }) => ({
        from: lineAt(text, start),
        to: lineAt(text, end),
      }));
      return functions.flatMap((one) => {
        const inside = functions.filter((f) => one.from < f.from && f.to < one.to);
        const own = new Set(Array.from({ length: one.to - one.from + 1 }, (_, i) => one.from + i));
        for (const f of inside) for (let line = f.from; line <= f.to; line += 1) own.delete(line);
        return own.size > functionLinesMax
          ? [`:${one.from} is a function of ${own.size} lines: split it`]
          : [];
      });
    });
    expect(long).toEqual([]);
  });

  it("leave nothing unfinished and switch no check off", () => {
    const left = complaints(all, ({ comments }) =>
      comments.flatMap(({ text, line }) => {
        const found = /\b(TODO|FIXME|XXX|@ts-ignore|@ts-expect-error|oxlint-disable)\b/.exec(text);
        return found ? [`:${line} says ${found[1]}: finish it, or say so in an issue`] : [];
      }),
    );
    expect(left).toEqual([]);
  });

  it("cast nothing to any, and run every test", () => {
    const loose = complaints(all, ({ lines, nodes }) => {
      const text = lines.join("\n");
      return nodes.flatMap((node) => {
        const at = () => `:${lineAt(text, node.start)}`;
        if (node.type === "TSAnyKeyword") return [`${at()} says any: name the type, or parse it`];
        const partial = /^(?:it|test|describe)\.(?:only|skip|todo)$/;
        return node.type === "MemberExpression" && partial.test(text.slice(node.start, node.end))
          ? [`${at()} leaves tests out: run it, or remove it`]
          : [];
      });
    });
    expect(loose).toEqual([]);
  });
});

describe("tests", () => {
  it("compare no value with a pattern where any value passes", () => {
    const blind = complaints(all, ({ lines, nodes }) => {
      const text = lines.join("\n");
      const inside = nodes.filter(({ type, start, end }) => {
        const call = type === "CallExpression" ? text.slice(start, end) : "";
        return /^expect\b/.test(call) && /\.toMatchObject\(/.test(call);
      });
      return inside.flatMap((call) =>
        nodesBelow(call["arguments"]).flatMap((node) => {
          const value = node.type === "Property" ? node["value"] : null;
          const pattern = isNode(value) && value.type === "Literal" && "regex" in value;
          const instead = "toMatchObject lets every text pass there: expect.stringMatching";
          return pattern ? [`:${lineAt(text, node.start)} ${instead}`] : [];
        }),
      );
    });
    expect(blind).toEqual([]);
  });
});

describe("core and engine", () => {
  /** Globals of the machine, and where they come from instead. */
  const banned: Readonly<Record<string, string>> = {
    Date: "take the instant from the Clock port or from an event",
    performance: "take the instant from the Clock port",
    setTimeout: "a wait is data: dueActionsIn() says when to ask again",
    setInterval: "a wait is data: dueActionsIn() says when to ask again",
    setImmediate: "a wait is data: dueActionsIn() says when to ask again",
    crypto: "chance is made from the run's seed",
    fetch: "ask the world through a port",
    WebSocket: "ask the world through a port",
    require: "import it",
    globalThis: "pass it in as a value",
    navigator: "pass the setting in as a value",
    process: "pass the setting in as a value",
    console: "return what should be said, or log through the port",
  };

  it("ask no clock, chance, timer or machine by themselves", () => {
    const inside = shipped.filter(({ file }) => ["pure", "engine"].includes(layerOf(file).kind));
    const wrong = complaints(inside, ({ lines, nodes }) => {
      const text = lines.join("\n");
      return nodes.flatMap((node) => {
        const at = () => `:${lineAt(text, node.start)}`;
        if (node.type === "MemberExpression") {
          const member = text.slice(node.start, node.end);
          if (member === "Math.random")
            return [`${at()} uses Math.random: chance is made from the run's seed`];
          if (localTime.test(member)) return [`${at()} uses the machine's time zone: use UTC`];
        }
        const instead = machineGlobal(node);
        return instead === null ? [] : [`${at()} ${instead}`];
      });
    });
    expect(wrong).toEqual([]);
  });

  const localTime = /\.(?:[gs]et(?:FullYear|Month|Date|Day|Hours|Minutes)|toLocale[DT]\w+)$/;

  /** A call or `new` of a banned global, or a member of one. `Date` may compute with an instant. */
  function machineGlobal(node: Node) {
    if (!["CallExpression", "NewExpression", "MemberExpression"].includes(node.type)) return null;
    const used = node["callee"] ?? node["object"];
    const name = isNode(used) && used.type === "Identifier" ? String(used["name"]) : "";
    const hasInstant = node.type === "NewExpression" && nodesBelow(node["arguments"]).length > 0;
    if (name === "Date" && hasInstant) return null;
    return Object.hasOwn(banned, name) ? `uses ${name}: ${banned[name] ?? ""}` : null;
  }
});

describe("the lockfile", () => {
  interface Locked {
    readonly resolved?: string;
    readonly optionalDependencies?: Readonly<Record<string, string>>;
  }
  const lock: { readonly packages: Readonly<Record<string, Locked>> } = JSON.parse(
    readFileSync(join(top, "package-lock.json"), "utf8"),
  );

  it("is complete for all platforms: every optional dependency has an entry", () => {
    const missing = Object.entries(lock.packages).flatMap(([path, entry]) =>
      Object.keys(entry.optionalDependencies ?? {}).filter((name) => {
        const nested = path === "" ? "" : `${path}/node_modules/${name}`;
        return !(nested in lock.packages) && !(`node_modules/${name}` in lock.packages);
      }),
    );
    expect(missing, "make the lockfile again under Node 26 with a registry that has them").toEqual(
      [],
    );
  });

  it("names no host to download from", () => {
    const hosts = Object.entries(lock.packages).filter(([, entry]) => entry.resolved !== undefined);
    const instead = "npm config set omit-lockfile-registry-resolved true, then npm install";
    expect(
      hosts.map(([path]) => path),
      instead,
    ).toEqual([]);
  });
});

const isFunction = (node: { readonly type: string }): boolean =>
  /^(Arrow)?Function(Declaration|Expression)$/.test(node.type);

/** Line ranges of template literals: inline snapshots are as wide as what they show. */
function templates(nodes: readonly Node[], text: string): (readonly [number, number])[] {
  return nodes.flatMap((node) =>
    node.type === "TemplateLiteral"
      ? [[lineAt(text, node.start), lineAt(text, node.end)] as const]
      : [],
  );
}
