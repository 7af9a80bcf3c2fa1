// What an agent that has only the issue sees first: a map, the code that the issue concerns, and
// where its tests are.
import { isInFolder } from "../../languages/manifests.ts";
import { supportedLanguages } from "../../languages/table.ts";
import type { Path } from "../tree.ts";
import { filesDefining, filesUsing, rankFiles, type RepositoryIndex } from "./code-index.ts";
import { addCalled, type LocatedSymbol } from "./excerpts-for-solutions.ts";
import {
  fileAt,
  foldDocComment,
  lastPart,
  leavesOf,
  stemOf,
  textIn,
  type SourceFile,
  type Sources,
} from "./file.ts";
import {
  addRelevant,
  byRelevance,
  outlineOf,
  scoreRelevance,
  testsIn,
  withoutFillerWords,
} from "./parts.ts";
import { entriesOf, pathsUnder, tierOf } from "./requests.ts";
import { isAuxiliary } from "./vendored-files.ts";
import { openView, sharesOf, takeFitting, type ExcerptView } from "./view.ts";

const filesMax = 10;
const wholeFilesMax = 4;
const symbolsMax = 8;
/** A third guess is seldom a file that the solution changes. */
const guessedFilesMax = 2;
/** A short issue seldom needs many files, and each is paid for with every reply. */
const issueCharsPerGuess = 200;
/**
 * A long issue mostly asks for a feature, which changes a dozen files that rank anywhere among the
 * first forty. Their code cannot fit, so its author gets an outline for every so many characters.
 */
const [issueCharsPerOutline, outlinesMax, outlineChars] = [25, 40, 300];
const testStartCharsMax = 1500;
/** With less room, a symbol that is not among the two likeliest is shown whole or not at all. */
const excerptCharsMin = 2400;
/** A symbol that scores less than this part of the best is not worth its tokens. */
const scoreShareMin = 0.4;
/** The same for a file and its outline. */
const fileShareMin = 0.2;
/** How surely a word must name a symbol: as code or in the title, and defined in few files. */
const namedMin = 0.5;
/** The weight of a file outside the project, or in a wordy folder that the title does not name. */
const outsideWeight = 0.1;
/** Translations and test libraries have the words of every issue, but are seldom its subject. */
const wordyFolder = /(?<=^|\/)(?:locale|translation|test(?=ify|ing|util))(?=\w*\/)/u;

/**
 * @param words the issue, its title on the first line.
 * @param folder of a project: files elsewhere count less, unless the issue names them.
 * @param hasShell the agent reads files itself, and would read again one of which it got fragments.
 * It is shown the likeliest files whole where they fit, and otherwise only outlines.
 * @param isForAuthor it has to read the code before it can edit, so an outline would cost a reply.
 * @returns at most `charsMax` of text, and up to 10 source files, the likeliest first.
 */
export function repositoryOverview(
  sources: Sources,
  words: string,
  charsMax: number,
  { folder = "", hasShell = false, isForAuthor = false } = {},
): { readonly text: string; readonly paths: readonly Path[] } {
  const { query, names, best, testScores } = rankingOf(sources, words, folder);
  const readsAll = hasShell && isForAuthor;
  const spread = readsAll ? Math.min(outlinesMax, words.length / issueCharsPerOutline) : 0;
  const ranked = best.slice(0, Math.max(filesMax, spread)).flatMap(({ path, score }) => {
    const file = fileAt(path, sources);
    return file ? [{ file, score }] : [];
  });
  const files = ranked.slice(0, filesMax);
  const symbols = likelySymbols(files, query, names, codeWordsIn(words));
  const ordered = [...new Set([...symbols, ...files].map(({ file }) => file))];
  const paths = ordered.map(({ path }) => path);
  const map = mapOf(sources, paths, charsMax * 0.08);
  const view = openView(charsMax - map.length - 1);
  const documents = namedDocuments(sources, words);
  const meant = hasShell
    ? [...filesMeant(files, readsAll ? [] : symbols, words), ...documents]
    : [];
  const strong = files.filter(({ score }) => score > (files[0]?.score ?? 0) / 2);
  const likely = [...new Set([...symbols, ...strong].map(({ file }) => file))];
  const guessed = readsAll ? filesToRead(sources, files, likely, words) : [];
  const further = ranked
    .slice(0, spread)
    .filter(({ score }) => score > (files[0]?.score ?? 0) * fileShareMin);
  const outlinesChars = Math.max(charsMax * 0.14, further.length * outlineChars);
  // Room is kept for outlines and the names of tests, and more of it from a mere guess.
  const whole = [
    ...meant.filter((file) => view.add(file, [file], view.room() - charsMax * 0.1)),
    ...guessed.filter((file) => view.add(file, [file], view.room() - outlinesChars)),
  ];
  const candidates = [
    ...meant,
    ...[...(symbols[0] ? symbols : files), ...further].map(({ file }) => file),
  ];
  const outlined = [...new Set(candidates)]
    .filter((one) => !whole.includes(one))
    .slice(0, Math.max(4, further.length));
  addOutlines(view, outlined, query, Math.min(outlinesChars, view.room() * 0.9));
  const others = likely
    .filter((file) => !outlined.includes(file) && !whole.includes(file))
    .slice(0, 4);
  const related = others.map(({ path }) => path).join(", ");
  view.note(related && `Possibly related: ${related}`);
  const tests = likelyTests(sources, testScores, symbols);
  for (const file of tests) view.note(testNames(file, query, charsMax * 0.035));
  if (readsAll) {
    for (const { file, symbol } of symbols)
      if (guessed.includes(file) || meant.includes(file)) view.add(file, [symbol]);
    if (tests[0]) view.addStart(tests[0], tests[0], testStartCharsMax);
  }
  if (!hasShell) {
    for (const file of documents) addRelevant(view, file, file, query, view.room() / 4);
    addCalled(view, addBodies(view, symbols, query), sources, charsMax * 0.12);
    for (const file of symbols.length === 0 ? ordered.slice(0, 2) : []) {
      addRelevant(view, file, file, query, view.room() / 2);
    }
  }
  return { text: [map, view.text()].filter(Boolean).join("\n"), paths };
}

/** What the words say about all files of a tree, before any is parsed. */
interface Ranking {
  readonly words: string;
  readonly folder: string;
  readonly query: string;
  readonly names: Scores;
  /** The likeliest source files. */
  readonly best: readonly { readonly path: Path; readonly score: number }[];
  /** Every test file, in the order of the tree. */
  readonly testScores: ReadonlyMap<Path, number>;
}

/** Ranking reads every file's words, and the agents of an issue all ask for the same. */
const latestRankings = new WeakMap<RepositoryIndex, Ranking>();

function rankingOf(sources: Sources, words: string, folder: string): Ranking {
  const latest = latestRankings.get(sources.index);
  if (latest?.words === words && latest.folder === folder) return latest;
  const [title = ""] = words.split("\n", 1);
  const query = withoutFillerWords(`${title}\n${words}`);
  const isNear = (path: string) =>
    isInFolder(folder, path) && title.toLowerCase().includes(wordyFolder.exec(path)?.[0] ?? "");
  const weight = (path: string) => (isNear(path) || words.includes(path) ? 1 : outsideWeight);
  const scores = new Map(
    rankFiles(sources.index, query).map(({ path, score }) => [path, score * weight(path)]),
  );
  const names = namesIn(words, sources);
  const best = likelyPaths(sources, words, { scores, names, weight });
  const tests = [...sources.tree.keys()].filter((path) => tierOf(path, sources) === 1);
  const testScores = new Map(tests.map((path) => [path, scores.get(path) ?? 0]));
  const ranking = { words, folder, query, names, best, testScores };
  latestRankings.set(sources.index, ranking);
  return ranking;
}

/** Short outlines leave their room to long ones. */
function addOutlines(
  view: ExcerptView,
  files: readonly SourceFile[],
  query: string,
  charsMax: number,
) {
  const needs = files.map((file) => outlineOf(file, "", Infinity).length + 25);
  const shares = sharesOf(needs, charsMax);
  for (const [i, file] of files.entries()) view.note(outlineOf(file, query, shares[i] ?? 0));
}

/** The files that the issue names, the clear favourite, and those with a symbol that it names. */
function filesMeant(
  files: readonly ScoredFile[],
  symbols: readonly LikelySymbol[],
  words: string,
): readonly SourceFile[] {
  const said = words.match(/[\w./-]{0,200}\w/g) ?? [];
  const named = files.filter(({ file }) =>
    said.some((word) => `/${file.path}`.endsWith(`/${word}`) || word.endsWith(`/${file.path}`)),
  );
  const favourite = files.slice(0, 1).filter(({ score }) => score > 2 * (files[1]?.score ?? 0));
  const all = [...named, ...favourite, ...symbols.filter(({ isNamed }) => isNamed)];
  return [...new Set(all.map(({ file }) => file))].slice(0, wholeFilesMax);
}

/** What an author would open first: the files that the issue hints at, and the likeliest ones. */
function filesToRead(
  sources: Sources,
  files: readonly ScoredFile[],
  likely: readonly SourceFile[],
  words: string,
): readonly SourceFile[] {
  // New code, such as `cart.discount`, is in no file yet, but its owner often has one.
  const owners = new Set(words.match(/(?<=`)\w+(?=\.\w)/g));
  const folders = files.map(({ file }) => file.path.split("/").slice(0, -2).join("/"));
  const owning = [...sources.tree.keys()]
    .filter((path) => owners.has(stemOf(path)) && tierOf(path, sources) === 0)
    .filter((path) => folders.some((folder) => isInFolder(folder, path)))
    .slice(0, wholeFilesMax)
    .flatMap((path) => fileAt(path, sources) ?? []);
  const count = Math.min(guessedFilesMax, Math.ceil(words.length / issueCharsPerGuess));
  return [...filesNamedInWords(sources, words), ...owning, ...likely.slice(0, count)];
}

const plainWords = (text: string): string =>
  text.replace(/(?<=[a-z])(?=[A-Z])|[\s_-]+/g, " ").toLowerCase();

/** Such as `price_list.py` for "the price list". A name of one word would match by chance. */
function filesNamedInWords(sources: Sources, words: string): readonly SourceFile[] {
  const said = ` ${plainWords(words).replace(/[^\w ]/g, " . ")} `;
  return [...sources.tree.keys()]
    .filter((path) => {
      const name = plainWords(path.replace(/^.*\/|\.[^/]*$/g, "")).trim();
      return name.includes(" ") && said.includes(` ${name} `) && tierOf(path, sources) === 0;
    })
    .slice(0, wholeFilesMax)
    .flatMap((path) => fileAt(path, sources) ?? []);
}

type Scores = ReadonlyMap<string, number>;

/**
 * The words that can only be meant as code, such as `max_size` or one in backticks, each with how
 * much the issue dwells on it, up to 1.
 */
function codeWordsIn(words: string): Scores {
  const found = Array.from(words.matchAll(/[\w$]{3,}/g)).flatMap(({ 0: word, index }) => {
    const isQuoted = words[index - 1] === "`" && words[index + word.length] === "`";
    return isQuoted || /\w_|[a-z][A-Z]/.test(word) ? word : [];
  });
  const counts = [...Map.groupBy(found, (word) => word)]
    .map(([word, all]) => [word, all.length] as const)
    .sort((a, b) => b[1] - a[1])
    .slice(0, 40);
  return new Map(counts.map(([word, count]) => [word, Math.sqrt(count / (counts[0]?.[1] ?? 1))]));
}

/** How surely each word names one symbol, up to 1: written as code, and defined in few files. */
function namesIn(words: string, sources: Sources): Scores {
  const names = new Map<string, number>();
  const title = `${words}\n`.indexOf("\n");
  for (const { 0: name, index } of words.matchAll(/[\w$]{3,}/g)) {
    const marked =
      /[.`]/.test(words[index - 1] ?? "") || /[(`]/.test(words[index + name.length] ?? "");
    const weight = marked || /_|[a-z][A-Z]/.test(name) ? 1 : index < title ? 0.5 : 0.1;
    names.set(name, Math.max(weight, names.get(name) ?? 0));
  }
  const best = [...names].sort((a, b) => b[1] - a[1]).slice(0, 200);
  return new Map(
    best.flatMap(([name, weight]) => {
      const { length } = filesDefining(sources.index, name).filter((p) => tierOf(p, sources) === 0);
      return length > 0 ? [[name, weight / Math.sqrt(length)] as const] : [];
    }),
  );
}

interface ScoredFile {
  readonly file: SourceFile;
  readonly score: number;
}

interface Clues {
  readonly scores: Scores;
  readonly names: Scores;
  /** Of a file; `scores` include it. */
  readonly weight: (path: string) => number;
}

function likelyPaths(sources: Sources, words: string, clues: Clues): Ranking["best"] {
  const { scores, names } = clues;
  const all = [...sources.tree.keys()].filter((path) => !sources.isTest(path));
  const pools = [
    all.filter((path) => tierOf(path, sources) === 0),
    all.filter((path) => tierOf(path, sources) === 2 && !/\.(?:md|rst|txt)$/.test(path)),
  ];
  const paths = pools.find((pool) => pool.length > 0) ?? all;
  const top = paths.reduce((most, path) => Math.max(most, scores.get(path) ?? 0), 1e-9);
  const defines = new Map<Path, number>();
  for (const [name, weight] of names) {
    for (const path of filesDefining(sources.index, name)) {
      defines.set(path, Math.max(weight, defines.get(path) ?? 0));
    }
  }
  const pathTexts = paths.map((text) => ({ name: "", text }));
  const titled = scoreRelevance(pathTexts, words.split("\n", 1).join(""));
  return paths
    .map((path, i) => {
      const named =
        Number(words.includes(path)) + ((defines.get(path) ?? 0) + (titled[i] ?? 0)) / 2;
      return { path, score: (scores.get(path) ?? 0) / top + named * clues.weight(path) };
    })
    .filter(({ path }) => typeof sources.tree.get(path)?.content === "string")
    .sort((a, b) => b.score - a.score)
    .slice(0, Math.max(filesMax, outlinesMax));
}

interface LikelySymbol extends LocatedSymbol {
  /** The issue names it, its class, or something that it uses. */
  readonly isNamed: boolean;
}

function likelySymbols(
  files: readonly ScoredFile[],
  query: string,
  names: Scores,
  codeWords: Scores,
): readonly LikelySymbol[] {
  const all = files.flatMap(({ file, score }) =>
    leavesOf(file).map((symbol) => {
      const text = textIn(file, symbol);
      return { file, symbol, name: symbol.name, text, weight: score };
    }),
  );
  const scores = scoreRelevance(all, query);
  const uses = scoreUses(all, codeWords);
  const ranked = all
    .map(({ file, symbol, weight }, i) => {
      const [own = 0, owner = 0] = symbol.name
        .split(".")
        .reverse()
        .map((part) => names.get(part) ?? 0);
      const used = uses[i] ?? 0;
      const score = (scores[i] ?? 0) + 0.6 * own + 0.2 * owner + 0.8 * used;
      // A type or a constant says less than the code that acts on it.
      const acts = symbol.to > symbol.declared && symbol.span.kind !== "type";
      const isNamed = Math.max(own, owner, used) >= namedMin;
      return { file, symbol, isNamed, score: score * weight * (acts ? 1 : 0.5) };
    })
    .sort((a, b) => b.score - a.score);
  const least = (ranked[0]?.score ?? 0) * scoreShareMin;
  return ranked.filter(({ score }, i) => score > (i < 4 ? least / 2 : least)).slice(0, symbolsMax);
}

/** How much the code of each symbol uses the words, from 0 to 1. A rare word counts more. */
function scoreUses(symbols: readonly LocatedSymbol[], words: Scores): readonly number[] {
  const counts = symbols.map(({ file, symbol }) => {
    const code = foldDocComment(file, symbol, 0).map((range) => textIn(file, range).toLowerCase());
    return Array.from(words.keys(), (word) => code.join("\n").split(word.toLowerCase()).length - 1);
  });
  const weights = Array.from(words.values(), (weight, n) => {
    const users = counts.filter((row) => row[n] !== 0).length;
    return weight * Math.log(1 + symbols.length / (users + 1));
  });
  const sums = counts.map((row) =>
    row.reduce((sum, count, n) => sum + ((weights[n] ?? 0) * count) / (count + 2), 0),
  );
  const top = sums.reduce((most, sum) => Math.max(most, sum), 1e-9);
  return sums.map((sum) => sum / top);
}

/**
 * Shows a symbol whole if that leaves room for the next ones, and otherwise its relevant lines.
 * @returns those that are shown whole.
 */
function addBodies(
  view: ExcerptView,
  symbols: readonly LocatedSymbol[],
  query: string,
): readonly LocatedSymbol[] {
  return symbols.filter(({ file, symbol }, i) => {
    const isLast = i === symbols.length - 1;
    const share = view.room() * (isLast ? 1 : i < 2 ? 0.6 : 0.5);
    if (view.add(file, foldDocComment(file, symbol, i < 2 ? 1000 : 300), share, symbol))
      return true;
    if (i < 2 || share >= excerptCharsMin) addRelevant(view, file, symbol, query, share * 0.6);
    return false;
  });
}

/** Files other than source and tests that the issue names, such as the README. */
function namedDocuments(sources: Sources, words: string): readonly SourceFile[] {
  const said = new Set(words.toLowerCase().match(/[\w./-]{0,200}\w/g));
  const isNamed = (path: string): boolean =>
    (path.includes(".") && said.has(path)) || (path.startsWith("readme.") && said.has("readme"));
  return [...sources.tree.keys()]
    .filter((path) => isNamed(path.toLowerCase()) && tierOf(path, sources) === 2)
    .slice(0, 2)
    .flatMap((path) => fileAt(path, sources) ?? []);
}

function likelyTests(
  sources: Sources,
  scores: Ranking["testScores"],
  symbols: readonly LocatedSymbol[],
): SourceFile[] {
  const tests = [...scores.keys()];
  const top = tests.reduce((most, path) => Math.max(most, scores.get(path) ?? 0), 1e-9);
  const subjects = symbols.slice(0, 3).map(({ file, symbol }) => ({
    stem: stemOf(file.path),
    users: new Set(filesUsing(sources.index, lastPart(symbol.name))),
  }));
  const ranked = tests
    .map((path) => {
      const ties = subjects.map(
        ({ users, stem }) => Number(users.has(path)) + Number(stemOf(path).includes(stem)),
      );
      return { path, score: (scores.get(path) ?? 0) / top + Math.max(0, ...ties) / 2 };
    })
    .filter(({ path }) => !isAuxiliary(path) && !/bench/i.test(path))
    .sort((a, b) => b.score - a.score);
  return ranked
    .filter(({ score }) => score >= (ranked[0]?.score ?? 0) * 0.6)
    .slice(0, 3)
    .flatMap(({ path }) => fileAt(path, sources) ?? []);
}

function testNames(file: SourceFile, query: string, charsMax: number): string {
  const readable = testsIn(file).filter(({ from, to }) => to - from < 300);
  const tests = byRelevance(file, readable, query, 0.4).slice(0, 5);
  const names = tests.map(({ name, from, to }) => `${name} ${from}-${to}`);
  const kept = takeFitting(names, charsMax - file.path.length - 25).join("; ");
  return `Tests in ${file.path} (${file.to} lines)${kept && `: ${kept}`}`;
}

const notableFiles = [
  "readme.",
  "change",
  "history",
  ...supportedLanguages.flatMap(({ navigation }) => navigation.projectFile ?? []),
];
const isNotable = (path: Path): boolean =>
  path.includes("/") || notableFiles.some((start) => path.toLowerCase().startsWith(start));

/** The root and the folders of the likeliest files, one line each. */
function mapOf(sources: Sources, likely: readonly Path[], charsMax: number): string {
  const folders = new Set(["", ...likely.slice(0, 2).map((path) => path.replace(/\/?[^/]*$/, ""))]);
  const rows = [...folders].map((folder) => {
    const paths = pathsUnder(sources.tree, folder).filter((path) => {
      const tier = tierOf(path, sources);
      return tier < 3 && !/(?:^|\/)(?:\.|bench)/i.test(path) && (tier === 0 || isNotable(path));
    });
    const entries = entriesOf(paths, folder);
    const kept = takeFitting(entries, charsMax / folders.size - folder.length - 30);
    const more = kept.length < entries.length ? [`${entries.length - kept.length} more`] : [];
    return `${folder || "."}/ includes: ${[...kept, ...more].join(", ")}`;
  });
  return takeFitting(rows, charsMax).join("\n");
}
