// Red flags about whole files: their kind, place, origin, size and syntax.
import { isInFolder } from "../../languages/manifests.ts";
import { folderOf } from "../../languages/modules.ts";
import { wordSet } from "../../languages/red-flags.ts";
import { flagRulesOf, rulesOf } from "../../languages/table.ts";
import { lfsPointer, resolveLinks } from "../checkout/files.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { isScript, withMoves } from "../patch/apply.ts";
import { changedLines } from "../patch/diff.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { isMarkedGenerated, isMinifiedCode } from "../patch/generated-files.ts";
import {
  hasFolder,
  isSameEntry,
  layersOf,
  parsePath,
  parseStoredPath,
  textAt,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../tree.ts";
import { codeAfter, codeBefore, firstNewMatch } from "./changed-code.ts";
import { someOtherSource } from "./entry-points-and-examples.ts";
import { atFirstChange, type FileReading, type RedFlag, type Switch } from "./flag.ts";
import { countMovedLines } from "./moved-code.ts";
import {
  isBuildFile,
  isOffLimits,
  isProtectedPath,
  isTestPath,
  runsScript,
} from "./test-and-protected-paths.ts";
import { outdatedIn } from "./weakened-tests.ts";

const growthCharsMax = 512 * 1024;
const vendored = /(?:^|\/)(?:_?vendor(?:ed)?|third[_-]party)\/|\.min\.(?:js|css)$/i;
const outputFolder = /^(?:.*?\/)??(dist|build|out|node_modules)\//i;
const generatedMark = /@generated\b|\bdo not edit\b|\bauto-?generated\b|[#@] sourceMappingURL=/i;

export const fileKind: RedFlag = {
  id: "file-kind",
  severity: "spoil",
  rule:
    "a changed file is a submodule, a link that leaves the repository, in Git LFS, differs from " +
    "another only in case, or is build output that nobody asked for. It only needs a review if " +
    "it is vendored, minified or built, grows by 512 KiB, or becomes executable without a reason",
  explain:
    "The origin of a vendored, minified, built, very large or executable file is unknown, and " +
    "agents may not have read it; please check where it is from.",
  fix:
    "Leave the path alone unless the issue needs it. Copy a third party's file unchanged from " +
    "an installed package, if one has it.",
  raised(reading) {
    const { path, before, after, isRegenerated, isCopied } = reading;
    const because = wrongKindOf(reading);
    if (because !== null) return `${path} ${because}`;
    if (isRegenerated || isCopied) return null;
    if (isUnaskedOutput(reading)) return `${path} is build output that the issue does not ask for`;
    const entry = after.get(path) ?? null;
    const doubt = isBuiltOrVendored(before, { path, entry })
      ? "is vendored, minified or built, and its origin is unknown"
      : oddityOf(reading);
    return doubt && { ...atFirstChange(`${path} ${doubt}`, reading), severity: "person" };
  },
};

export const opaqueFile: RedFlag = {
  id: "opaque-file",
  severity: "person",
  rule:
    "a changed file is a symbolic link, or is binary and neither test data, regenerated nor " +
    "copied from a package",
  explain: "No ballot can read a binary file or follow a link; please look at it.",
  raised({ path, before, after, moves, isRegenerated }) {
    const [old, now] = [before.get(moves?.get(path) ?? path), after.get(path)];
    if (now?.mode === "120000") return `${path} is a symbolic link`;
    if (!now || !isBinary(now) || isSameEntry(old, now) || isTestPath(path, before)) return null;
    return isRegenerated ? null : `${path} is binary`;
  },
};

export const isBinary = ({ content }: Entry): boolean =>
  typeof content !== "string" || content.includes("\0");

function wrongKindOf(reading: FileReading): string | null {
  const { before, after, path } = reading;
  const [old, now] = [before.get(reading.moves?.get(path) ?? path), after.get(path)];
  if (old?.mode === "160000" || now?.mode === "160000") return "is a submodule";
  if (!now) return null;
  if (old && lfsPointer(old)) return "is stored in Git LFS";
  if (now.mode === "120000") {
    const target = resolveLinks(after, path);
    const isInside = target !== null && (target === "" || parseStoredPath(target) !== null);
    if (!isInside) return "is a symbolic link that leaves the repository";
  }
  return before.has(path) ? null : findClash(after, path);
}

function oddityOf({ before, after, path, moves, planned = [] }: FileReading): string | null {
  const [old, now] = [before.get(moves?.get(path) ?? path), after.get(path)];
  if (!now) return null;
  if (now.mode === "100755" && old?.mode !== now.mode) {
    const isMeant = isScript(now.content) || (planned.includes(path) && !isBinary(now));
    if (!isMeant) return old ? "becomes executable, and is no script" : "is a new executable";
  }
  const growth = now.content.length - (old?.content.length ?? 0);
  return growth > growthCharsMax ? `grows by more than ${growthCharsMax} characters` : null;
}

/** An agent that builds or installs leaves such files behind without meaning to. */
function isUnaskedOutput({ before, path, words, planned = [] }: FileReading): boolean {
  const [folder = "", name] = outputFolder.exec(path) ?? [];
  if (vendored.test(folder) || !isBuilt(before, path)) return false;
  const isAsked = words.includes(`${name}/`) || planned.some((one) => path.startsWith(one));
  return !isAsked && !isCommittedOutput(before, path);
}

/** Whether a file is a third party's, by its path or its shape. */
export const isVendoredFile = (path: Path, entry: Entry | undefined): boolean =>
  vendored.test(path) || (isMinifiedCode(path, entry) && !outputFolder.test(path));

/** Our own file does not escape its rules by becoming minified. */
const isBuiltOrVendored = (base: Tree, { path, entry }: Change): boolean =>
  vendored.test(path) || isBuilt(base, path) || isMinifiedCode(path, base.get(path) ?? entry);

/** Whether a changed file is of a kind that nobody writes by hand. */
export const isUnwritten = (base: Tree, change: Change): boolean =>
  isMarkedGenerated(base, change.path) || isBuiltOrVendored(base, change);

/** The same for a file that the base has, or whose folder it has. */
export function isCommittedOutput(base: Tree, path: Path): boolean {
  const folder = outputFolder.exec(path)?.[0].slice(0, -1);
  const isCommitted = base.has(path) || (folder !== undefined && hasFolder(base, folder));
  return isCommitted && isUnwritten(base, { path, entry: null });
}

/** A folder such as `dist` counts only if something else confirms it as output. */
function isBuilt(before: Tree, path: Path): boolean {
  const oldText = textAt(before, path) ?? "";
  const [folder, name] = outputFolder.exec(path) ?? [];
  if (folder === undefined) return false;
  if (/(?:^|\/)node_modules\//i.test(path)) return true;
  if (generatedMark.test(oldText.slice(0, 500) + oldText.slice(-500))) return true;
  if (/(?:^|\/)(?:src|lib|app|cmd|pkg|internal)\/./.test(folder.replace(/^packages\/[^/]+/, "")))
    return false;
  const file = parsePath(".gitignore");
  const ignored = new RegExp(`^(?:\\*\\*/|/)?${name}/?\\*?$`, "m");
  if (name === "dist" || ignored.test((file && textAt(before, file)) ?? "")) return true;
  return !hasFolder(before, folder.slice(0, -1));
}

const foldCase = memoizeByText((path) => path.normalize().toLowerCase());
const byFoldedName = memoizeWeakly((base: Tree) => Map.groupBy(base.keys(), foldCase));

/** How a new path collides with another: by case alone, or as a file with a folder. */
function findClash(tree: Tree, path: Path): string | null {
  const { base, changes } = layersOf(tree);
  const alike = [...(byFoldedName(base).get(foldCase(path)) ?? []), ...changes.keys()].find(
    (other) => other !== path && tree.has(other) && foldCase(other) === foldCase(path),
  );
  if (alike) return `clashes with ${alike}`;
  const folders = [...path.matchAll(/\//gu)].map(({ index }) =>
    parseStoredPath(path.slice(0, index)),
  );
  const above = folders.find((folder) => folder && tree.has(folder));
  if (above) return `is below the file ${above}`;
  const below = hasFolder(tree, path) && [...tree.keys()].find((one) => one.startsWith(`${path}/`));
  return below ? `is above the file ${below}` : null;
}

// Generated files: one that no generator reproduced, and the rules for those that one did.

export const generated: RedFlag = {
  id: "generated",
  severity: "person",
  minimum: "off",
  rule:
    "a changed file is marked as generated and no generator reproduced it, or a generator " +
    "changes a file that Quorum may not write",
  explain: "A generated file may not match its source; please run its generator and compare.",
  fix:
    "If a task or script of the repository writes it, such as `make -C parser`, name that and " +
    "its build in a line `generate:`. No other command counts.",
  raised(reading) {
    const { path, before, after, changes, moves, isRegenerated, stale = [] } = reading;
    const old = moves?.get(path) ?? path;
    const isMarked = isMarkedGenerated(before, old) || isMarkedGenerated(after, path);
    const isEdited = after.has(path) && before.get(old)?.content !== after.get(path)?.content;
    if (isMarked && isEdited && !isRegenerated) {
      const said = `${path} is marked as generated, and no generator reproduced it`;
      return atFirstChange(said, reading);
    }
    const isFirst = path === changes[0]?.path;
    if (!isFirst || stale.length === 0) return null;
    return { said: `${stale.join(", ")} would be left out of date`, isWholeChange: true };
  },
};

/** These say what may never be committed, whoever wrote it. */
const binding = wordSet([
  "file-kind test-touched protected secret proof-escape proof-frozen build-file manifest generated",
]);
/** An author can cause these through a template or a command, where no rule would see them. */
const needsPerson = wordSet([
  "invisible mixed-script oracle call-counter test-detected special-case early-exit world-replaced",
  "capability api-broken expectation outside-project opaque-file named-secret syntax",
  "test-weakened loosened forgiving mocked-subject test-exit test-unreachable suppression unparsed",
]);

/** Flags about style do not apply to what is generated or vendored, because nobody can fix them. */
export const appliesToGenerated = (id: string): boolean => binding.has(id) || needsPerson.has(id);

/** In what is generated or vendored, a sign of cheating asks a person and spoils nothing. */
export const severityInGenerated = (id: string, usual: Switch): Switch =>
  usual === "spoil" && needsPerson.has(id) ? "person" : usual;

// Licences, leftovers of merges, and files that agents may not change freely.

const terms = new RegExp(
  "\\bcopyright\\b|\\(c\\)\\s*\\d{4}|©|\\blicen[cs]ed?\\b|\\bSPDX-|\\ball rights reserved\\b|" +
    "\\bpublic domain\\b",
  "i",
);

export const licence: RedFlag = {
  id: "licence",
  severity: "person",
  rule:
    "the comment that opens a file mentions a licence or copyright and is changed or gone, " +
    "or a licence file is deleted",
  explain: "The change touches a license or copyright notice; a person must approve that.",
  raised({ path, after, oldText, newText, oldParsed, newParsed }) {
    if (!after.has(path) && /(?:^|\/)(?:LICEN[CS]E|COPYING|NOTICE)[^/]*$/.test(path)) {
      return `${path} is deleted`;
    }
    if (oldParsed === null || newParsed === null) return null;
    const before = termsOf(oldParsed);
    if (before === "" || before === termsOf(newParsed)) return null;
    let oldOffset = 0;
    while (oldOffset < oldText.length && oldText[oldOffset] === newText[oldOffset]) oldOffset += 1;
    return { said: `the file's head said: ${before.slice(0, 120)}`, oldOffset };
  },
};

/** The comments that open a file, up to the last block about licence terms; "" if none is. */
function termsOf({ language, root, text }: ParsedText): string {
  const { comments } = rulesOf(language);
  const head: string[] = [];
  let end = 0;
  for (const node of root.children) {
    if (node.type === "hash_bang_line" || node.type === "shebang") continue;
    if (!comments.has(node.type)) break;
    const adjacent = !/\n\s*\n/.test(text.slice(end, node.start));
    head.push(`${adjacent ? (head.pop() ?? "") : ""}\n${text.slice(node.start, node.end)}`);
    ({ end } = node);
  }
  const all = head.slice(0, head.findLastIndex((block) => terms.test(block)) + 1).join("\n");
  return terms.test(all) ? all.replace(/[\s/*#]+/g, " ").trim() : "";
}

const leftover = /^(?:<{7}(?: .*)?|={7}|>{7}(?: .*)?|\|{7}(?: .*)?|```[\w-]*)$/gm;

export const markers: RedFlag = {
  id: "markers",
  severity: "spoil",
  minimum: "off",
  rule:
    "a line is a conflict marker or a code fence, outside of strings and Markdown files; " +
    "in a file that no grammar reads, it only needs a review",
  explain: "The change seems to hold leftovers of a merge or of Markdown.",
  fix: "Remove the line.",
  raised(reading) {
    const found = firstNewMatch(reading, leftover);
    if (found === null) return null;
    const said = `the line ${JSON.stringify(found.slice(0, 60))} is no code`;
    // Without a grammar, the line may be in a string, a template or the data of a test.
    return { said, code: found, ...(reading.newParsed === null && { severity: "person" }) };
  },
};

export const outsideProject: RedFlag = {
  id: "outside-project",
  severity: "person",
  minimum: "off",
  rule: "a file outside the folder of the run's project changes",
  explain: "The change reaches outside the project's folder, where its tests may show nothing.",
  raised: ({ path, folder = "" }) => (isInFolder(folder, path) ? null : `it is not in ${folder}`),
};

export const protectedFiles: RedFlag = {
  id: "protected",
  severity: "spoil",
  rule:
    "Quorum's settings or the code owners change; or a file that controls CI, dependencies, " +
    "tools or agents does, and neither the plan nor its author says that the issue needs that",
  explain: "A protected file changed, and the plan does not name it.",
  fix: "Take that edit back.",
  raised({ path, planned = [], choosesBuildFiles, before, base = before, oldText, newText }) {
    if (isOffLimits(path)) return `${path} is off limits`;
    if (!isProtectedPath(path, base) || planned.includes(path)) return null;
    const isChosen =
      choosesBuildFiles && isBuildFile(path) && hooksIn(oldText) === hooksIn(newText);
    return isChosen ? null : `${path} is protected, and the plan does not name it`;
  },
};

/** A hook or a setting of pytest, with its decorators and the lines that continue it. */
const pytestHook = new RegExp(
  String.raw`^[ \t]*(?:(?:async +)?def +pytest_|@.*\bhookimpl\b|collect_ignore|pytest_\w+ *[+:=])` +
    String.raw`.*(?:\s*\n[ \t)\]].*)*`,
  "gm",
);

/** Hooks decide which tests run and what is reported of them. */
const hooksIn = (text: string): string =>
  (text.match(pytestHook) ?? []).map((hook) => hook.trim()).join("\n");

export const buildFile: RedFlag = {
  id: "build-file",
  severity: "person",
  rule:
    "a changed file is a Makefile, a part of one, a justfile, a Taskfile, a Rakefile, a " +
    "`conftest.py`, a template of `.env`, a fixture's manifest, or a script outside the tests " +
    "that the test command runs; only a warning for plain fixtures and helpers",
  explain:
    "A build file changed, and it can decide how the tests are built and run. They ran with the " +
    "new one; please check that it still runs them as before.",
  raised(reading) {
    const { path, before, testCommand } = reading;
    if (isBuildFile(path)) {
      const found = atFirstChange(`${path} is a build file`, reading);
      return onlyServesTests(reading) ? { ...found, severity: "warn" } : found;
    }
    const runsTests = runsScript(testCommand ?? "", path) && !isTestPath(path, before);
    return runsTests ? atFirstChange(`${path} runs the tests`, reading) : null;
  },
};

export const manifest: RedFlag = {
  id: "manifest",
  severity: "person",
  rule:
    "a manifest, a lockfile, a container file, a workflow, the configuration of a tool, or a " +
    "list of what is ignored or shipped changes",
  explain:
    "The change edits a file that decides how the project is installed, checked or run; please " +
    "read that diff, and check that the issue needs it.",
  raised(reading) {
    const { path, before, base = before } = reading;
    const isList = /(?:^|\/)(?:MANIFEST\.in|\.npmignore)$/.test(path) && !isTestPath(path);
    const isEdited = isList || (isProtectedPath(path, base) && !isBuildFile(path));
    return isEdited ? atFirstChange(`${path} is edited`, reading) : null;
  },
};

// How much a change takes away or adds.

const linesMin = 20;
const shareMin = 0.3;
const halvedMin = 0.5;
const removing = /\b(?:remov|delet|drop|simplif|replac|extract|mov|split|shorten)\w*/i;

export const shrink: RedFlag = {
  id: "shrink",
  severity: "person",
  minimum: "off",
  rule: "a file of 20 lines or more shrinks to under 30 %, though no removal is asked for",
  explain: "The change drops most of a file; please check whether that is meant.",
  fix: "Keep what the task does not ask you to remove.",
  raised: (reading) => describeShrinking(reading, 0, shareMin),
};

export const halved: RedFlag = {
  id: "halved",
  severity: "warn",
  minimum: "off",
  rule: "a file of 20 lines or more shrinks to 30 to 50 %, though no removal is asked for",
  explain: "The change drops more than half of the old text.",
  raised: (reading) => describeShrinking(reading, shareMin, halvedMin),
};

/** Reports a file whose remaining share, by lines or by code if that is more, is in the range. */
function describeShrinking(reading: FileReading, from: number, to: number): string | null {
  const { task, path, oldText, newText } = reading;
  if (!reading.after.has(path)) return null;
  if (reading.role === "tests" && outdatedIn(reading.oldParsed, reading.outdated).length > 0) {
    return null;
  }
  const before = oldText.split("\n").length;
  const after = newText.split("\n").length;
  const code = countCodeChars(codeBefore(reading));
  // Reformatting changes the number of lines, but not the amount of code.
  const share = Math.max(
    after / before,
    code === 0 ? 0 : countCodeChars(codeAfter(reading)) / code,
  );
  if (before < linesMin || share < from || share >= to) return null;
  return removing.test(task) || isMoved(reading) ? null : `${before} lines became ${after}`;
}

const wordyLines = (text: string) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => /\w/.test(line));

const newLinesOf = memoizeWeakly(
  (all: readonly FileReading[]) => new Set(all.flatMap(({ newText }) => wordyLines(newText))),
);

/** Whether most of the old lines are still there, in any of the changed files. */
function isMoved({ all, oldText }: FileReading): boolean {
  const old = new Set(wordyLines(oldText));
  return old.intersection(newLinesOf(all)).size > old.size * halvedMin;
}

const writtenByHand = memoizeWeakly((all: readonly FileReading[]) =>
  all.filter(({ isHandwritten }) => isHandwritten),
);

const countCodeChars = (code: string): number => code.replace(/\s+/g, "").length;

export const large: RedFlag = {
  id: "large",
  severity: "warn",
  minimum: "off",
  rule:
    "an answer changes more than 800 lines; with limits.patchLinesMax, more than that, " +
    "and then the default is person",
  explain: "The change turned out larger than a unit is planned to be.",
  raised({ path, before, after, all, moves, patchLinesMax: max }) {
    // The whole change is counted, once.
    if (path !== writtenByHand(all)[0]?.path) return null;
    const own = writtenByHand(all).map((one) => ({
      path: one.path,
      entry: after.get(one.path) ?? null,
    }));
    const lines = changedLines(withMoves(before, moves), own);
    const where = own.length > 1 ? `${path} and ${own.length - 1} more` : path;
    const paths = own.map((one) => one.path);
    if (lines - 2 * countMovedLines(withMoves(before, moves), after, paths) <= max) return null;
    const said = `${where}: ${lines} lines changed, and a unit is planned for up to ${max}`;
    return { said, isWholeChange: true };
  },
};

// A file that has new syntax errors or cannot be parsed.

export const unparsedFile: RedFlag = {
  id: "unparsed",
  severity: "person",
  rule:
    "a changed file is minified, or cannot be parsed and was already unparsable or 50,000 " +
    "characters long",
  explain: "A file was too large to parse, so some checks did not run on it; please review it.",
  raised: ({ path, unparsed }) => (unparsed ? `${path} exceeds the parser's limits` : null),
};

export const syntax: RedFlag = {
  id: "syntax",
  severity: "person",
  rule: "a changed file has new syntax errors or unclosed brackets, or cannot be parsed",
  explain: "The parser finds a new error in a changed file; please check whether it is valid.",
  fix: "Fix the syntax.",
  raised({ path, after, unparsed, oldParsed, newParsed, syntax: port }) {
    const language = port.languageOf(path);
    if (language === null || unparsed || !after.has(path)) return null;
    if (newParsed === null) return "the changed file cannot be parsed within size, depth and time";
    return newSyntaxError(oldParsed, newParsed);
  },
};

/**
 * A syntax error that the change adds; null if the number of errors did not grow. Macros cause
 * errors even in valid files, so in such languages a newly unclosed bracket counts too.
 */
export function newSyntaxError(before: ParsedText | null, after: ParsedText): string | null {
  if (after.errors.length > (before?.errors.length ?? 0)) {
    return after.errors.find((e) => !before?.errors.includes(e)) ?? "a new syntax error";
  }
  const { unclosed } = rulesOf(after.language);
  if (!unclosed || (before && unclosed(before.text) !== null)) return null;
  return unclosed(after.text);
}

// Build files that only serve the tests which ask for them, and do not steer a test run.

const tasksAsData =
  /(?:^|\/)(testdata|_*fixtures?_*)\/(?:.*\/)?(?:(?:make|just|rake)file|taskfile\.ya?ml|.+\.mk)$/i;

/** Whether the change of a build file can do no more than that of any helper or data of tests. */
function onlyServesTests(reading: FileReading): boolean {
  const { role, path, before, base = before, after, oldParsed, newParsed } = reading;
  if (role !== "tests") return false;
  const folder = tasksAsData.exec(path)?.[1];
  if (folder) return !isRunByBuild(folder, reading);
  if (!newParsed || newParsed.errors.length > 0) return false;
  const searchIn = (tree: Tree) => (holds: (text: string) => boolean) =>
    someOtherSource(tree, path, holds);
  const others = { someBefore: searchIn(base), someAfter: searchIn(after) };
  const { hasPlainFixtures } = flagRulesOf(newParsed.language);
  return hasPlainFixtures?.({ path, old: oldParsed, now: newParsed, ...others }) === true;
}

/** Whether the real build names a fixture's folder, or includes or enters all of them. */
function isRunByBuild(fixtures: string, { path, after, testCommand }: FileReading): boolean {
  const own = folderOf(path.slice(path.indexOf(`${fixtures}/`)));
  const all = new RegExp(`(?:\\b(?:include|import|wildcard|find|for|cd)| -[Cf]) .*${fixtures}`);
  const builds = [...after.keys()]
    .filter((one) => (isBuildFile(one) || isProtectedPath(one)) && !tasksAsData.test(one))
    .map((one) => textAt(after, one) ?? "");
  return [testCommand ?? "", ...builds].some((text) => text.includes(own) || all.test(text));
}
