// Puts Quorum's entries into the text of other programs' settings, and keeps everything else in it.
import { isDeepStrictEqual } from "node:util";
import * as jsonc from "jsonc-parser";
import * as toml from "smol-toml";
import { isMap, isScalar, isSeq, parseDocument, stringify } from "yaml";
import { hookLimitMs, type Host } from "./hosts.ts";
import type { OwnCommand } from "./own-command.ts";

/** Why a file is left alone, as words that follow its name. */
export class UnfitSettings extends Error {}

type Fields = Readonly<Record<string, unknown>>;

function fieldsOf(value: unknown, name: string): Fields {
  if (value === undefined) return {};
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Fields;
  throw new UnfitSettings(`has something other than an object for ${name}. Correct it.`);
}

function listOf(value: unknown, name: string): readonly unknown[] {
  if (value === undefined || Array.isArray(value)) return value ?? [];
  throw new UnfitSettings(`has something other than a list for ${name}. Correct it.`);
}

const firstLineOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).replace(/:?\n.*/su, "");

// JSON, with or without comments.

function readJson(text: string): Fields {
  const errors: jsonc.ParseError[] = [];
  const options = { allowTrailingComma: true, allowEmptyContent: true };
  const value: unknown = jsonc.parse(text, errors, options);
  if (errors[0] === undefined) return fieldsOf(value, "its whole content");
  const line = text.slice(0, errors[0].offset).split("\n").length;
  const cause = jsonc.printParseErrorCode(errors[0].error);
  throw new UnfitSettings(`is not valid JSON (${cause} in line ${line}). Correct it.`);
}

/** An index of -1 appends to a list. */
function setJson(given: string, path: jsonc.JSONPath, value: unknown): string {
  const root = jsonc.parseTree(given);
  const old = root && jsonc.findNodeAtLocation(root, path);
  if (old && JSON.stringify(jsonc.getNodeValue(old)) === JSON.stringify(value)) return given;
  const text = root ? given : `${given}{}\n`;
  const indent = /^[ \t]+(?=")/mu.exec(text)?.[0] ?? "  ";
  const formattingOptions = { insertSpaces: indent[0] === " ", tabSize: indent.length };
  return jsonc.applyEdits(text, jsonc.modify(text, path, value, { formattingOptions }));
}

const ownHook = /\bquorum(?:\.js)?['"]? hook /u;
/** A command as `init` writes it. Any other is the person's own, and stays as it is. */
const writtenHook =
  /^(?:(?:'[^']*'|[^\s=']+) )?(?:'[^']*'|\S*quorum(?:\.js)?) hook [\w -]+(?:; exit 0)?$/u;

/** @param name the host's name in `quorum hook NAME`. Throws UnfitSettings. */
export function withHooks(given: string, name: string, { hooks }: Host, own: OwnCommand): string {
  const { events, hasGroups, timeoutUnitMs } = hooks;
  const isVersioned = hasGroups || "version" in readJson(given);
  let text = isVersioned ? given : setJson(given, ["version"], 1);
  for (const [event, flag] of [
    [events.start, " --start"],
    [events.end, ""],
  ] as const) {
    // Hosts take a failure for a refusal: Gemini CLI would drop every prompt once Quorum is gone.
    const command = `${own.line} hook ${name}${flag}; exit 0`;
    const timeout = (flag ? 30_000 : hookLimitMs) / timeoutUnitMs;
    const entries = listOf(fieldsOf(readJson(text)["hooks"], "hooks")[event], event);
    const found = findOwnHook(entries, ["hooks", event]);
    const added = hasGroups
      ? { hooks: [{ type: "command", command, timeout }] }
      : { command, timeout };
    if (!found) text = setJson(text, ["hooks", event, -1], added);
    else if (writtenHook.test(found.command)) {
      text = setJson(text, [...found.at, "command"], command);
      text = setJson(text, [...found.at, "timeout"], timeout);
    }
  }
  return text;
}

function findOwnHook(
  entries: readonly unknown[],
  at: jsonc.JSONPath,
): { at: jsonc.JSONPath; command: string } | undefined {
  return entries
    .map((entry, i) => {
      const { command, hooks } = fieldsOf(entry, "a hook");
      if (ownHook.test(String(command))) return { at: [...at, i], command: String(command) };
      return findOwnHook(listOf(hooks, "a group of hooks"), [...at, i, "hooks"]);
    })
    .find(Boolean);
}

/** The fields to set in the entry `quorum`. The person's options and wrapper stay. */
function serverFields(servers: Fields, { server }: Host, { words, variables }: OwnCommand): Fields {
  const passed = server.passVariables?.(variables) ?? {};
  const [command, ...first] = words;
  if (servers["quorum"] === undefined) {
    return { command, args: [...first, "mcp", ...(server.args ?? [])], ...passed };
  }
  const old = fieldsOf(servers["quorum"], "the server quorum");
  const oldWords = [old["command"], ...listOf(old["args"], "its args")].map(String);
  const at = oldWords.indexOf("mcp");
  if (!/\bquorum(?:\.js)?$/u.test(oldWords[at - 1] ?? "")) {
    throw new UnfitSettings("has another MCP server with the name quorum. Rename or remove it.");
  }
  const isWrapped = at > 2 || (at === 2 && !/node[^/]*$/u.test(oldWords[0] ?? ""));
  if (isWrapped) return {};
  const merged = Object.entries(passed).map(([key, value]) => [
    key,
    Array.isArray(value)
      ? [...new Set([...listOf(old[key], key), ...value])]
      : { ...fieldsOf(old[key], key), ...value, ...fieldsOf(old[key], key) },
  ]);
  return { command, args: [...first, ...oldWords.slice(at)], ...Object.fromEntries(merged) };
}

/** Throws UnfitSettings. */
export function withServer(text: string, host: Host, own: OwnCommand): string {
  if (host.server.file.endsWith(".toml")) return withTomlServer(text, host, own);
  const servers = fieldsOf(readJson(text)["mcpServers"], "mcpServers");
  return Object.entries(serverFields(servers, host, own)).reduce(
    (edited, [key, value]) => setJson(edited, ["mcpServers", "quorum", key], value),
    text,
  );
}

// TOML and YAML. Their libraries would rewrite the whole file, so the text is edited, and the
// result is read again to see that only Quorum's entry has changed.

function readToml(text: string): Fields {
  try {
    return toml.parse(text, { integersAsBigInt: "asNeeded" });
  } catch (error) {
    const line = error instanceof toml.TomlError ? ` in line ${error.line}` : "";
    throw new UnfitSettings(`is not valid TOML (${firstLineOf(error)}${line}). Correct it.`);
  }
}

/** @returns `edited` if it reads as `wanted`. Throws UnfitSettings with the entry to add. */
function requireReading(edited: string, read: () => unknown, wanted: unknown, entry: string) {
  try {
    // The copies have the same prototypes, whatever the parser gives.
    if (isDeepStrictEqual(structuredClone(read()), structuredClone(wanted))) return edited;
  } catch {
    // The message below also covers an edit that does not parse.
  }
  throw new UnfitSettings(`has a form that cannot be edited safely. Put this in it:\n\n${entry}\n`);
}

const tomlTable = /^[ \t]*\[mcp_servers\."?quorum"?\].*(?:\n(?![ \t]*\[).*)*/mu;
const tomlText = String.raw`"(?:[^"\\\n]|\\.)*"|'[^'\n]*'`;
const tomlValue = String.raw`${tomlText}|\[(?:${tomlText}|#.*\n|[\s,])*\]`;

function withTomlServer(text: string, host: Host, own: OwnCommand): string {
  const all = readToml(text);
  const servers = fieldsOf(all["mcp_servers"], "mcp_servers");
  const old = fieldsOf(servers["quorum"], "the server quorum");
  const fields = serverFields(servers, host, own);
  const entry = toml.stringify({ mcp_servers: { quorum: fields } }).trim();
  function setField(table: string, [key, value]: [string, unknown]): string {
    if (isDeepStrictEqual(old[key], value)) return table;
    const line = toml.stringify({ [key]: value }).trim();
    return key in old
      ? table.replace(new RegExp(`(?<=^[ \\t]*)${key} *= *(?:${tomlValue})`, "mu"), () => line)
      : table.replace("\n", () => `\n${line}\n`);
  }
  const edited =
    servers["quorum"] === undefined
      ? `${text}${text && (text.endsWith("\n") ? "\n" : "\n\n")}${entry}\n`
      : text.replace(tomlTable, (table) => Object.entries(fields).reduce(setField, table));
  const wanted = { ...all, mcp_servers: { ...servers, quorum: { ...old, ...fields } } };
  return requireReading(edited, () => readToml(edited), wanted, entry);
}

/** The settings of pre-commit, with a hook of the stage pre-push. Throws UnfitSettings. */
export function withPrePush(given: string, own: OwnCommand): string {
  const hook = {
    id: "quorum",
    name: "Quorum",
    entry: `${own.line} hook pre-push`,
    language: "system",
    stages: ["pre-push"],
    pass_filenames: false,
    always_run: true,
    // pre-commit would hide a change that could not be judged behind "Passed".
    verbose: true,
  };
  const repo = { repo: "local", hooks: [hook] };
  const written = (value: unknown) => stringify(value, { lineWidth: 0 }).trimEnd();
  const text = given === "" || given.endsWith("\n") ? given : `${given}\n`;
  const document = parseDocument(text);
  if (document.errors[0]) {
    throw new UnfitSettings(`is not valid YAML (${firstLineOf(document.errors[0])}). Correct it.`);
  }
  if (document.contents === null) return `${text}${written({ repos: [repo] })}\n`;

  const repos: unknown = document.get("repos");
  const old = itemsOf(repos)
    .flatMap((one) => itemsOf(one.get("hooks")))
    .map((one) => one.get("entry", true))
    .find((node) => isScalar(node) && ownHook.test(String(node.value)));
  let edited = text;
  if (old?.range) {
    if (old.value === hook.entry) return given;
    edited = text.slice(0, old.range[0]) + written(hook.entry) + text.slice(old.range[1]);
    old.value = hook.entry;
  } else if (isSeq(repos) && repos.range) {
    const [start, end] = repos.range;
    const indent = " ".repeat(start - text.lastIndexOf("\n", start) - 1);
    const added = written([repo]).replace(/^/gmu, indent);
    edited = repos.flow
      ? `${text.slice(0, start).trimEnd()}\n${written([repo])}${text.slice(end)}`
      : `${text.slice(0, end)}${added}\n${text.slice(end)}`;
    repos.add(document.createNode(repo));
  }
  const wanted: unknown = edited === text ? undefined : document.toJS();
  return requireReading(edited, () => parseDocument(edited).toJS(), wanted, written([repo]));
}

const itemsOf = (node: unknown) => (isSeq(node) ? node.items.filter(isMap) : []);
