// The preset `coq`: which files are compiled, the job that does it, and how its report is read.
import { packageText } from "../../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../../core/text/templates.ts";
import { folderPrefixOf, textAt, type Tree } from "../../../core/tree.ts";
import { shellWord } from "../../../languages/manifests.ts";
import type { ProverSettings } from "../settings.ts";
import {
  coqItemsOf,
  definitionsIn,
  findFrozenCoqChange,
  standardLibraries,
  surroundingsOf,
  tacticLibraries,
  theoremsIn,
} from "./coq-allowed-changes.ts";
import {
  pathMatcherOf,
  phrasesIn,
  proverJobFolder,
  taggedLines,
  type AcceptedTheorem,
  type Prover,
  type ProverReport,
  type Theorem,
} from "./prover.ts";

const prompts = openPrompts("src/features/proofs/model/coq.yaml");

const forbidden = [
  ..."Admitted Admit admit give_up Axiom Axioms Parameter Parameters Conjecture".split(" "),
  "bypass_check",
  ...["Guard", "Positivity", "Universe"].map((check) => `Unset ${check} Checking`),
];

export function coqProver(name: string, settings: ProverSettings): Prover {
  const isListed = pathMatcherOf(settings.files ?? ["*.v"]);
  const isSource = (path: string): boolean => path.endsWith(".v") && isListed(path);
  const isSupport = pathMatcherOf(settings.support ?? []);
  const sourcesIn = (tree: Tree) =>
    [...tree.keys()].filter(isSource).map((path) => [path, textAt(tree, path) ?? ""] as const);
  const phrases = [...forbidden, ...(settings.forbid ?? [])];
  return {
    name,
    settings,
    rules: prompts("rules", {
      tacticLibraries: tacticLibraries.join(" or "),
      standardLibraries: standardLibraries.join(", "),
    }),
    isSource,
    isSupport: (path) => isProjectFile(path) || isSupport(path),
    theorems: (tree) =>
      coqProjectOf(tree, isSource).libraries.flatMap(({ path, name: library }) =>
        theoremsIn(textAt(tree, path) ?? "").map((one) => {
          return { ...one, path, name: `${library}.${one.name}` };
        }),
      ),
    unfrozen: (before, path, text) =>
      coqProjectOf(before, isSource).libraries.some((one) => one.path === path)
        ? findFrozenCoqChange(textAt(before, path) ?? "", text, surroundingsOf(sourcesIn(before)))
        : "it is not part of the _CoqProject, so Coq would not check it",
    escapes: (text) =>
      coqItemsOf(text).flatMap(({ bare, proof }) => {
        const whole = [bare, ...(proof?.steps ?? []).map((step) => step.bare)].join(" ");
        return phrasesIn(whole, phrases).map((one) => (proof ? `${one} in ${proof.name}` : one));
      }),
    job(tree, theorems) {
      const project = coqProjectOf(tree, isSource);
      const defined = project.libraries.flatMap(({ path, name: library }) =>
        definitionsIn(textAt(tree, path) ?? "").map((one) => `${library}.${one}`),
      );
      return coqJob(project, theorems, defined);
    },
    read: readCoq,
  };
}

// Which Coq files are compiled, with which options and under which names.

type CoqProject = ReturnType<typeof coqProjectOf>;

interface Binding {
  readonly flag: string;
  /** Like `CoqProject.folder`, and relative to it. */
  readonly folder: string;
  readonly prefix: string;
}

const isProjectFile = (path: string): boolean => /(?:^|\/)_CoqProject$/u.test(path);

const normalizePath = (path: string): string =>
  path
    .split("/")
    .filter((part) => part !== "." && part !== "")
    .join("/");

/** By the topmost `_CoqProject` above any source. If it lists no files, all below it count. */
export function coqProjectOf(tree: Tree, isSource: (path: string) => boolean) {
  const paths = [...tree.keys()].sort();
  const sources = paths.filter(isSource);
  const [settings] = paths
    .filter(
      (one) => isProjectFile(one) && sources.some((path) => path.startsWith(folderPrefixOf(one))),
    )
    .sort((a, b) => a.length - b.length);
  const folder = settings ? folderPrefixOf(settings) : commonFolder(sources);
  const { bindings, options, listed } = parseCoqProject((settings && textAt(tree, settings)) ?? "");
  const files = sources
    .filter((path) => path.startsWith(folder))
    .map((path) => ({ path, file: path.slice(folder.length) }))
    .filter(({ file }) => listed.length === 0 || listed.some((one) => isIn(one, file)));
  const isBound = files.every(({ file }) => bindings.some((one) => file.startsWith(one.folder)));
  const all = isBound ? bindings : [{ flag: "-R", folder: "", prefix: "" }, ...bindings];
  return {
    /** Where Coq runs; empty, or with a slash at its end. */
    folder,
    /** `-Q` and `-R` with their arguments. */
    loadPath: all.flatMap((one) => [one.flag, one.folder.slice(0, -1) || ".", one.prefix]),
    options,
    /** `file` is relative to the folder. */
    libraries: files.map((one) => ({ ...one, name: libraryNameOf(one.file, all) })),
  };
}

const isIn = (entry: string, file: string): boolean =>
  entry === "" || file === entry || file.startsWith(`${entry}/`);

function commonFolder(paths: readonly string[]): string {
  let folder = folderPrefixOf(paths[0] ?? "");
  while (!paths.every((path) => path.startsWith(folder)))
    folder = folderPrefixOf(folder.slice(0, -1));
  return folder;
}

/** A later binding overrides an earlier one. */
function libraryNameOf(file: string, bindings: readonly Binding[]): string {
  const { folder = "", prefix = "" } = bindings.findLast((b) => file.startsWith(b.folder)) ?? {};
  const parts = file.slice(folder.length, -".v".length).split("/");
  return [prefix, ...parts].filter((part) => part !== "").join(".");
}

/** The format of `coq_makefile -f`. */
function parseCoqProject(text: string) {
  const words = (text.match(/#.*|"[^"]*"?|[^\s"#]+/gu) ?? [])
    .filter((word) => !word.startsWith("#"))
    .map((word) => (word === "''" ? "" : word.replaceAll('"', "")));
  const [bindings, options, listed]: [Binding[], string[], string[]] = [[], [], []];
  for (let at = 0; at < words.length; at += 1) {
    const [word = "", first = "", second = ""] = words.slice(at, at + 3);
    if (word === "-Q" || word === "-R") {
      const folder = normalizePath(first);
      bindings.push({ flag: word, folder: folder && `${folder}/`, prefix: second });
    } else if (word === "-arg") options.push(...(first.replaceAll("'", "").match(/\S+/gu) ?? []));
    else if (!word.startsWith("-") && first !== "=") listed.push(normalizePath(word));
    const takesTwo = word === "-Q" || word === "-R" || first === "=";
    at += takesTwo ? 2 : Number(word.startsWith("-"));
  }
  return { bindings, options, listed };
}

// The job that runs Coq, and its report. Proofs run only while files are compiled; the report comes
// from a second process, which loads the results and is given nothing that an agent wrote.

const falsehood = "Theorem canary : forall P : Prop, P.";
const admittedCanary = "QuorumCanary.Unproved.canary";

const shellWords = (list: readonly string[]): string => list.map(shellWord).join(" ");

/** @param defined the full names of the definitions. */
function coqJob(project: CoqProject, theorems: readonly Theorem[], defined: readonly string[]) {
  const { folder, loadPath, options, libraries } = project;
  const own = `${"../".repeat(folder.split("/").length - 1)}${proverJobFolder}`;
  const flags = `-q ${shellWords([...loadPath, ...options])} -Q ${own} QuorumCanary`;
  const script = fillTemplate(packageText("src/features/proofs/model/templates/run-coq.sh"), {
    folder: shellWord(folder),
    own,
    flags,
    sources: shellWords([...loadPath, ...libraries.map(({ file }) => file)]),
  });
  const ask = (file: string, question: string) => `Redirect "${own}/${file}" ${question}.`;
  const statements = (inSection: boolean) =>
    theorems.flatMap((one, n) =>
      one.inSection === inSection ? ask(`s${n}`, `Check @${one.name}`) : [],
    );
  const questions = [
    ...["QuorumCanary.Unproved", ...libraries.map(({ name }) => name)].map((n) => `Require ${n}.`),
    "Set Printing Width 1000000. Set Printing Depth 1000000.",
    ask("canary", `Print Assumptions ${admittedCanary}`),
    ...theorems.map(({ name }, n) => ask(`a${n}`, `Print Assumptions ${name}`)),
    // Statements in sections are shown to people. The others are compared with the base, so no
    // notation may hide anything in them.
    ...statements(true),
    "Set Printing All.",
    ...statements(false),
    // The same text means something else once a name in it is captured.
    ...defined.map((name) => ask(`defined/${name}`, `Print ${name}`)),
  ];
  return {
    "run.sh": script,
    questions: `${questions.join("\n")}\n`,
    "Wrong.v": `${falsehood} Proof. exact (fun P => P). Qed.\n`,
    "Unproved.v": `${falsehood} Admitted.\n`,
  };
}

/** The output of `Print Assumptions`; null if it is something else. */
function assumptionsIn(printed: readonly string[]): readonly string[] | null {
  const lines = printed.filter((line) => /^\S/u.test(line) && !line.startsWith("Fetching opaque"));
  if (lines.join() === "Closed under the global context") return [];
  // Besides `name : type` there are sentences, such as `f is assumed to be guarded.`
  const names = lines
    .filter((line) => !/^(?:Axioms|Theory|Section Variables):$/u.test(line))
    .map((line) => /^(\S+) :/u.exec(line)?.[1] ?? line.replace(/\.$/u, ""));
  return names.length > 0 ? names : null;
}

function readCoq(output: string, theorems: readonly Theorem[]): ProverReport {
  const files = Map.groupBy(taggedLines(output, "report"), (line) => line.split(":", 1)[0]);
  const printed = (file: string): readonly string[] =>
    (files.get(`./${file}.out`) ?? []).map((line) => line.slice(line.indexOf(":") + 1));
  const accepted = theorems.flatMap(({ name }, n): (readonly [string, AcceptedTheorem])[] => {
    const assumes = assumptionsIn(printed(`a${n}`));
    const check = printed(`s${n}`).join(" ").replace(/\s+/gu, " ");
    const at = check.indexOf(" : ");
    return assumes && at >= 0 ? [[name, { assumes, meaning: check.slice(at + 3) }]] : [];
  });
  const version = /^\d\S*/u.exec(taggedLines(output, "version")[0] ?? "")?.[0];
  const log = taggedLines(output, "errors").join("\n");
  const canary = taggedLines(output, "canary").join(" ").replace(/\s+/gu, " ");
  const doubt = (): string | null => {
    if (!version) return "`coqc` is not in /usr/bin or /usr/local/bin. Install it: apt install coq";
    if (canary === "") return "Coq accepted the canary, a wrong proof of a false statement";
    if (!canary.includes("expected to have type")) return `Coq cannot check a proof: ${canary}`;
    const isListed = assumptionsIn(printed("canary"))?.some((name) =>
      admittedCanary.endsWith(name),
    );
    return isListed || log !== "" ? null : "Coq did not report the canary's `Admitted`";
  };
  const tool = `Coq ${version ?? ""}`.trim();
  const defined = taggedLines(output, "defined").map(
    (line) => [line.slice(line.indexOf("/") + 1, -".out".length), line.slice(0, 64)] as const,
  );
  const found = { accepted: new Map(accepted), defined: new Map(defined) };
  return { tool, doubt: doubt(), errors: log || null, log, ...found };
}
