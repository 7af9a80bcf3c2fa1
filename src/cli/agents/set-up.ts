// `init --agent` and `init --pre-commit`: writes the hosts' files, and says what remains to do.
import { isUtf8 } from "node:buffer";
import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { readLimited } from "../../adapters/read-limited.ts";
import { packageText } from "../../core/package-files.ts";
import { plainText, restoreEndings } from "../../core/patch/apply.ts";
import { shellWord } from "../../languages/manifests.ts";
import { git } from "../checkout/git.ts";
import { initRefusal } from "../init/repository.ts";
import { asInvoked } from "../terminal.ts";
import { Misuse } from "../verb.ts";
import { hosts, isHostName, type Host, type HostName } from "./hosts.ts";
import { findOwnCommand, type OwnCommand } from "./own-command.ts";
import { UnfitSettings, withHooks, withPrePush, withServer } from "./settings-text.ts";

interface Edit {
  readonly file: string;
  /** What the file gets, for the person. */
  readonly part: string;
  /** The result is for this machine or this person alone. */
  readonly isLocal: boolean;
  /** @param text empty for a new file. Throws UnfitSettings. */
  apply(text: string): string;
}

/** A file with all its edits. `before` is null for a new one. */
interface Draft {
  readonly before: string | null;
  readonly after: string;
  readonly parts: readonly string[];
  readonly isLocal: boolean;
}

/** @returns the text for the person. Throws Refusal before anything is written. */
export function setUpHosts(top: string, agents: string | null, usesPreCommit: boolean): string {
  const names = agents === null ? [] : parseNames(agents);
  const own = findOwnCommand();
  const edits = names.flatMap((name) => editsFor(name, own));
  if (usesPreCommit) {
    const [file, part] = [".pre-commit-config.yaml", "pre-push hook"];
    // pre-commit runs nothing, and so allows no commit, while this file has unstaged changes.
    if (!own.isPortable && git(top, "ls-files", "--error-unmatch", file).ok) {
      throw initRefusal(
        `${file} is committed, and this copy's entry would work only on this machine. ` +
          "Install Quorum globally and run `init` again, or put this line into the executable " +
          `script .git/hooks/pre-push: \`${own.line} hook pre-push\`.`,
      );
    }
    edits.push({ file, part, isLocal: !own.isPortable, apply: (text) => withPrePush(text, own) });
  }
  const drafts = [...draftFiles(top, edits)];
  for (const [file, { before, after }] of drafts) {
    mkdirSync(dirname(join(top, file)), { recursive: true });
    if (after !== before) writeFileSync(join(top, file), after);
  }
  const steps = [
    ...names.map((name) => `${hosts[name].title}: ${hosts[name].trust}`),
    ...(usesPreCommit ? preCommitSteps(own) : []),
    asInvoked(
      `Run \`npm run quorum -- doctor --repo ${shellWord(top)}\`. It shows whether your tests ` +
        "run in the sandbox, and installs what the first check would wait for.",
    ),
  ];
  return [
    drafts.map(([file, draft]) => outcomeOf(file, draft)).join("\n"),
    ...keepOutOfGit(top, drafts),
    `What remains:\n${steps.map((step) => `- ${step}`).join("\n")}`,
  ].join("\n\n");
}

const preCommitSteps = ({ isPortable }: OwnCommand): readonly string[] => [
  ...(isPortable ? ["Commit .pre-commit-config.yaml: pre-commit stops while it is unstaged."] : []),
  "Run `pre-commit install --hook-type pre-push`. Everybody who uses these settings needs " +
    "pre-commit 3.2 or newer.",
];

function parseNames(given: string): readonly HostName[] {
  const names = given.toLowerCase().match(/[^\s,]+/gu) ?? [given];
  const unknown = names.find((name) => !isHostName(name));
  if (unknown === undefined) return [...new Set(names.filter(isHostName))];
  throw new Misuse(`--agent takes ${Object.keys(hosts).join(", ")}, but not "${unknown}".`);
}

function editsFor(name: HostName, own: OwnCommand): readonly Edit[] {
  const host: Host = hosts[name];
  return [
    {
      file: host.server.file,
      part: "MCP server",
      isLocal: !own.isPortable,
      apply: (text) => withServer(text, host, own),
    },
    {
      file: host.hooks.file,
      part: "hooks",
      isLocal: !own.isPortable || host.hooks.isPersonal === true,
      apply: (text) => withHooks(text, name, host, own),
    },
    {
      file: `${host.skills}/quorum/SKILL.md`,
      part: "skill",
      isLocal: false,
      apply: () => packageText("src/cli/agents/SKILL.md"),
    },
  ];
}

/** By the files' real paths from the top, because hosts may share a file through a link. */
function draftFiles(top: string, edits: readonly Edit[]): ReadonlyMap<string, Draft> {
  const drafts = new Map<string, Draft>();
  for (const edit of edits) {
    try {
      const file = followLinks(realpathSync(top), edit.file);
      const old = drafts.get(file);
      const before = old ? old.before : readText(join(top, file));
      drafts.set(file, {
        before,
        after: applyKeepingForm(edit, old?.after ?? before ?? ""),
        parts: [...new Set([...(old?.parts ?? []), edit.part])],
        isLocal: edit.isLocal || old?.isLocal === true,
      });
    } catch (error) {
      if (!(error instanceof UnfitSettings)) throw error;
      throw initRefusal(`${join(top, edit.file)} ${error.message}`);
    }
  }
  return drafts;
}

/** A repository may be a stranger's, whose links must not aim a write at the person's own files. */
function followLinks(top: string, file: string): string {
  let path = top;
  for (const name of file.split("/")) {
    if (existsSync(path) && !statSync(path).isDirectory()) {
      throw new UnfitSettings(`cannot be written, since ${path} is no folder. Move that away.`);
    }
    path = join(path, name);
    if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) continue;
    const target = existsSync(path) ? relative(top, realpathSync(path)) : "..";
    if (isAbsolute(target) || target.split(sep).some((one) => /^\.(?:\.|git)$/iu.test(one))) {
      const link = `the link ${relative(top, path)}`;
      throw new UnfitSettings(`is behind ${link}, which leads to no file of the repository.`);
    }
    path = join(top, target);
  }
  return relative(top, path).replaceAll(sep, "/");
}

function readText(path: string): string | null {
  if (!existsSync(path)) return null;
  if (!statSync(path).isFile()) throw new UnfitSettings("is not a regular file. Move it away.");
  const bytes = readLimited(path);
  if (!isUtf8(bytes)) throw new UnfitSettings("is not in UTF-8. Save it in that encoding.");
  return bytes.toString();
}

/** A byte order mark and the ending of each line stay. */
const applyKeepingForm = (edit: Edit, text: string): string =>
  restoreEndings(text, edit.apply(plainText(text)));

function outcomeOf(file: string, { before, after, parts }: Draft): string {
  if (before === after) return `${file} is up to date.`;
  return `${before === null ? "Wrote" : "Updated"} ${file}: ${parts.join(" and ")}.`;
}

/** Only new files are hidden from git, because the person may mean to commit the others. */
function keepOutOfGit(top: string, drafts: readonly [string, Draft][]): readonly string[] {
  const exposed = drafts.filter(
    ([file, { isLocal }]) => isLocal && !git(top, "check-ignore", "--quiet", "--", file).ok,
  );
  const created = exposed.flatMap(([file, { before }]) => (before === null ? file : []));
  const others = exposed.flatMap(([file, { before }]) => (before === null ? [] : file));
  const exclude = git(top, "rev-parse", "--git-path", "info/exclude");
  const texts = [];
  if (created.length > 0 && exclude.ok) {
    const path = resolve(top, exclude.value.trim());
    mkdirSync(dirname(path), { recursive: true });
    appendFileSync(path, `\n${created.map((file) => `/${file}\n`).join("")}`);
    texts.push(`For this machine only, and so added to .git/info/exclude: ${created.join(", ")}.`);
  }
  if (others.length > 0) {
    texts.push(
      `Do not commit Quorum's entries in ${others.join(", ")}: they are for this machine only. ` +
        "A global install writes entries that a team can share.",
    );
  }
  return texts;
}
