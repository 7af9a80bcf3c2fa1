// Finds a check that is silenced in a file of its tool, and not in the code. No tool is named here:
// such a file says what it is for, in its own name or in the key above the entry.
import { memoizeWeakly } from "../kernel.ts";
import { compareLines, linesOf } from "../patch/diff.ts";
import { fileNameOf, folderPrefixOf, type Change } from "../tree.ts";
import type { FileReading, FlagFinding } from "./flag.ts";
import { isProtectedPath, isSnapshot, isTestPath } from "./test-and-protected-paths.ts";

/** Settings and lists. A name without an extension is one too. */
const dataFile = new RegExp(
  "^\\.|^[^.]+$|" +
    "\\.(?:json[c5l]?|ya?ml|toml|xml|txt|neon|ini|cfg|conf|properties|[ct]sv|li?st)(?:\\.dist)?$",
  "i",
);
const listOfFindings = new RegExp(
  "base-?lines?|suppress|\\.supp$|ignore|exclu[ds]|exempt|waive|(?:allow|white|skip)[-_]?list|" +
    "known[-_]?(?:fail|issue|error|bug|warn)|expected[-_]?fail|xfail|quarantine|violations|" +
    "(?<!b|sp|c)lint|^\\..*(?:todo|results)",
  "i",
);
/** Tools that keep such a list as code, or give it an extension of their own. */
const listByItsEnd = /^[^/]+[-_](?:baseline|suppressions|whitelist)\.\w+$|\.(?:supp\w*|baseline)$/i;
const folderOfLists = /(?:^|\/)(?:\.[^/]*todo|[^/]*(?:baselines?|suppressions?))\/$/i;
/** These say what is committed or shipped, which is no check. */
const shippingList = /\.(?:git|hg|npm|docker|container|vscode|helm|gcloud|vercel|slug)ignore$/i;
const fixture = /(?:^|\/)(?:_*fixtures?_*|testdata)\//;
const silencingKey =
  /ignore|exclu[ds]|disable|suppress|exempt|skip|\bomit|\ballow(?:list)?\b|[:=] *["']?off\b/i;
const remark = /^\s*(?:#|\/\/|<!--|$)|^\W*$/;

const pathsOf = memoizeWeakly(
  (changes: readonly Change[]) => new Set<string>(changes.map(({ path }) => path)),
);

/** The first entry that a change adds to a baseline, an ignore file or the like. */
export function findSilencingEntry(reading: FileReading): FlagFinding | null {
  const { path, changes, oldText, newText } = reading;
  const [name, folder] = [fileNameOf(path), folderPrefixOf(path)];
  const isData = dataFile.test(name) && !newText.startsWith("#!") && !reading.newParsed;
  if (!isData && !listByItsEnd.test(path)) return null;
  // A protected file has flags of its own.
  if (shippingList.test(name) || isProtectedPath(path)) return null;
  if (fixture.test(path) || isSnapshot(path)) return null;
  const isList =
    !isData || listOfFindings.test(name) || (folderOfLists.test(folder) && !isTestPath(path));
  const isOfTool = /(?:^|\/)\.[^/]/.test(path) && !isTestPath(path);
  const namesChangedFile = (line: string): boolean =>
    (line.match(/[\w@/.-]+\.\w+/g) ?? []).some((word) =>
      [word, folder + word].some((one) => pathsOf(changes).has(one.replaceAll("./", ""))),
    );
  const entry = newEntries(oldText, newText).find(
    ({ line, keys }) =>
      isList || (silencingKey.test(`${keys}\n${line}`) && (isOfTool || namesChangedFile(line))),
  );
  return entry ? { said: `${path} gains ${entry.line.slice(0, 120)}`, code: entry.line } : null;
}

/** The added lines with the keys and the section above them. Fewer findings are no new entry. */
function newEntries(oldText: string, newText: string) {
  const plain = (text: string) => linesOf(text).map((line) => line.replace(/,?\s*$/, ""));
  const entries: { line: string; keys: string }[] = [];
  let above: { depth: number; text: string }[] = [];
  let removed: string[] = [];
  for (const { sign, text } of compareLines(plain(oldText), plain(newText))) {
    if (sign === " ") removed = [];
    if (sign === "-") removed.push(text);
    if (sign === "-" || remark.test(text)) continue;
    // A section holds all that follows it, and YAML need not indent the items of a list.
    const depth = /^\[.*\]$/.test(text) ? -1 : text.search(/[^\s-]/);
    above = above.filter((one) => one.depth < depth);
    if (sign === "+" && !lowersCount(removed.shift() ?? "", text))
      entries.push({ line: text.trim(), keys: above.map((one) => one.text).join("\n") });
    above.push({ depth, text });
  }
  return entries;
}

/** Whether only the number at the end has changed, and fell. `E501` is a name, not a number. */
function lowersCount(old: string, now: string): boolean {
  const [was, is] = [old, now].map((line) => /^(.*[:=] *"?)(\d+)\W*$/.exec(line));
  return !!was && was[1] === is?.[1] && Number(is?.[2]) < Number(was[2]);
}
