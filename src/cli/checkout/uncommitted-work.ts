// Which uncommitted files are part of a change. A model reads the change, and an agent's shell
// reads all its files, so local credentials and whatever else lies around in a checkout stay out.
import { lstatSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { orElse } from "../../core/kernel.ts";
import {
  isProse,
  isProtectedPath,
  isTestPath,
} from "../../core/red-flags/test-and-protected-paths.ts";
import { findSecrets } from "../../core/text/secret-patterns.ts";
import { treeLimits } from "../../engine/tree/size-limits.ts";
import { grammarOf, languages } from "../../languages/table.ts";
import { gitFields, gitText, uncommittedFiles } from "./git.ts";

export interface LeftOut {
  readonly path: string;
  /** `stray`: it is untracked, and nothing shows that it belongs to the change. */
  readonly because: "credentials" | "stray";
}

type File = ReturnType<typeof uncommittedFiles>[number] & {
  /** Empty for what is deleted, a link, binary or too large. */
  readonly text: string;
  readonly hasContent: boolean;
};

/** Installed packages and other repositories, which people forget to ignore. */
const foreign = /(?:^|\/)(?:node_modules|\.?venv|__pycache__)(?:\/|$)|\/$/u;

/** A tracked file that is left out counts as it is in the last commit. Throws Refusal. */
export function uncommittedWork(top: string, ignoresUntracked = false) {
  const leftOut = new Map<string, LeftOut["because"]>();
  const candidates: File[] = [];
  for (const listed of uncommittedFiles(top, ignoresUntracked)) {
    const found = listed.isTracked ? null : foreign.exec(listed.path);
    const file = found ? null : { ...listed, ...readFile(join(top, listed.path)) };
    if (found) leftOut.set(listed.path.slice(0, found.index + found[0].length), "stray");
    else if (file && holdsCredentials(top, file)) leftOut.set(file.path, "credentials");
    else if (file) candidates.push(file);
  }
  const stray = findStray(top, candidates);
  for (const { path } of stray) leftOut.set(path, "stray");
  return {
    paths: candidates.filter((one) => !stray.has(one)).map(({ path }) => path),
    leftOut: [...leftOut].map(([path, because]): LeftOut => ({ path, because })),
  };
}

function readFile(path: string): Pick<File, "text" | "hasContent"> {
  const stat = orElse(() => lstatSync(path), null);
  const size = stat?.isFile() ? stat.size : 0;
  const isRead = size > 0 && size <= treeLimits.textBytesMax;
  const bytes = isRead ? orElse(() => readFileSync(path), null) : null;
  // Windows writes settings as UTF-16, whose other bytes are zero.
  const isText = bytes && (!bytes.includes(0) || bytes[0] === 0xff);
  return { text: isText ? bytes.toString().replaceAll("\0", "") : "", hasContent: size > 0 };
}

const sourceExtensions = new Set([
  ...languages.flatMap((one) => grammarOf(one).extensions),
  ..."astro css erb html less sass scss svelte twig vue graphql prisma proto pyi pyx".split(" "),
  ..."cmake cs dart dfy ex exs kt lean lua rake scala sh swift v zig".split(" "),
]);
const extensionOf = (path: string): string => posix.extname(path).slice(1);
const isSource = (path: string): boolean => sourceExtensions.has(extensionOf(path));

// Files with credentials.

/** These are for credentials, in whatever form. */
const credentialNames = [
  /(?:^|\/)(?:\.env[^/]{0,40}|\.dev\.vars[^/]{0,40}|id_(?:rsa|dsa|ecdsa|ed25519)|kubeconfig)$/u,
  /(?:^|\/)\.(?:(?:npm|net|pypi)rc|pgpass|htpasswd|my\.cnf)$/u,
  /\.(?:env|pem|key|p8|p12|pfx|ppk|jks|keystore|kdbx)(?:\.bak|\.local)?$/u,
  /\.tf(?:vars|state)(?:\.json|\.backup)?$/u,
  /(?:^|\/)[^/]{0,40}(?:token|api.?key|password)(?:\.txt)?$/u,
];
/** So are these, unless they are committed, as a translation's `passwords.yml` is. */
const likelyCredentialNames = [
  /(?:^|\/)\.(?:auth|aws|azure|docker|gnupg|kube|ssh|secrets?)\//u,
  /(?:^|[/._-])(?:secrets?|credentials?|creds|passwords)(?:\.[\w.]{1,30})?$/u,
  /(?:^|\/)secrets?\/[^/]+$/u,
];
const template = /[._-](?:example|sample|template|dist)(?:\.\w+)?$/u;
/** In these, a password is meant even if it reads like words. */
const privateName = /secret|credential|passw|(?<![a-z])(?:local|private|env)(?![a-z])/u;
const settingsName = /conf|setting|database|application|compose|\.(?:cfg|ini|properties|sh)$/u;

function holdsCredentials(top: string, { path, text, hasContent, isTracked, isStaged }: File) {
  const [lower, name] = [path.toLowerCase(), posix.basename(path).toLowerCase()];
  const isCode = isSource(path) || /\.(?:mdx?|rst)$/u.test(name);
  if (!hasContent || (isStaged && isTestPath(path))) return false;
  const isNamed = (names: readonly RegExp[]): boolean =>
    !isCode && !template.test(name) && names.some((one) => one.test(lower));
  const isLikely = isNamed(likelyCredentialNames);
  if (isNamed(credentialNames) || (isLikely && !isTracked)) return true;
  if (isTestPath(path) && (isCode || !(privateName.test(name) || name.includes("auth"))))
    return false;
  const isForSettings =
    isLikely || privateName.test(name) || (settingsName.test(name) && !(isCode && isTracked));
  // A secret in ordinary source is part of the change, and raises a red flag.
  if (isCode && !isForSettings) return false;
  const secrets = findSecrets(text).filter(({ isPlain }) => isForSettings || !isPlain);
  const old = (secrets[0] && isTracked && gitText(top, "cat-file", "blob", `HEAD:${path}`)) || "";
  return secrets.some(({ from, to }) => !old.includes(text.slice(from, to)));
}

// Untracked files that do not belong to the change.

/** More names would not fit into git's arguments. */
const soughtNamesMax = 200;
const wordsIn = (text: string): readonly string[] => text.match(/[\p{L}\p{N}_.@+-]+/gu) ?? [];
/** As imports name a file without its extension, or a folder. */
const quotedWordsIn = (text: string): readonly string[] =>
  text.match(/(?<=["'`/]|embed )[\p{L}\p{N}_.@+-]+(?=["'`/\n])/gu) ?? [];

/** Source, tests and manifests belong, as do files that they name or that have siblings. */
function findStray(top: string, files: readonly File[]): ReadonlySet<File> {
  const stray = new Set(files.filter((one) => !belongsByKind(one)));
  if (stray.size === 0) return stray;
  const committed = readCommitted(top, [...stray]);
  const gone = files.filter(({ isTracked, hasContent }) => isTracked && !hasContent);
  const named = new Set([...committed.named, ...gone.map(({ path }) => posix.basename(path))]);
  const quoted = new Set<string>();
  const belongs = ({ path }: File): boolean => {
    const { base, name } = posix.parse(path);
    const folders = foldersOf(path).filter((one) => !/(?:^|\/)\./u.test(one));
    const home = folders.findLast((one) => committed.kinds.has(one));
    const newFolders = folders.filter((one) => !committed.kinds.has(one));
    return (
      named.has(base) ||
      [base, name, ...newFolders.map((one) => posix.basename(one))].some((one) =>
        quoted.has(one),
      ) ||
      (home !== undefined && committed.kinds.get(home)?.has(extensionOf(path)) === true)
    );
  };
  let admitted = files.filter((one) => !stray.has(one));
  do {
    for (const { path, text } of admitted) {
      // Documents and lists of ignored files also name what is local.
      if (isProse(path) || path.endsWith("ignore")) continue;
      for (const word of wordsIn(text)) if (word.includes(".")) named.add(word);
      for (const word of quotedWordsIn(text)) quoted.add(word);
    }
    admitted = [...stray].filter(belongs);
    for (const file of admitted) stray.delete(file);
  } while (admitted.length > 0);
  return stray;
}

function belongsByKind({ path, text, hasContent, isTracked }: File): boolean {
  if (isTracked || !hasContent || isTestPath(path) || path.startsWith(".github/")) return true;
  const isOfProject =
    isSource(path) || text.startsWith("#!") || isProtectedPath(posix.basename(path));
  // A script with a key in it is somebody's own, unless more speaks for it.
  return isOfProject && findSecrets(text).every(({ isPlain }) => isPlain);
}

/** The extensions below each folder of the last commit, and which files its source names. */
function readCommitted(top: string, files: readonly File[]) {
  const kinds = new Map<string, Set<string>>();
  for (const path of gitFields(top, "ls-tree", "-r", "-z", "--name-only", "HEAD")) {
    for (const folder of foldersOf(path)) {
      kinds.set(folder, (kinds.get(folder) ?? new Set<string>()).add(extensionOf(path)));
    }
  }
  const names = new Set(files.map(({ path }) => posix.basename(path)));
  const sought = [...names].filter((name) => /^[^\n]*\.\w+$/u.test(name)).slice(0, soughtNamesMax);
  const patterns = sought.flatMap((name) => ["-e", name]);
  const sources = [...sourceExtensions].map((one) => `*.${one}`);
  const options = [
    "-FhIow",
    "--no-color",
    "--no-line-number",
    "--no-column",
    "--no-recurse-submodules",
  ];
  const named = sought[0]
    ? gitFields(top, "grep", ...options, ...patterns, "HEAD", "--", ...sources)
    : [];
  return { kinds, named };
}

/** From the outermost, without the root. */
const foldersOf = (path: string): readonly string[] =>
  [...path.matchAll(/\//gu)].map(({ index }) => path.slice(0, index));
