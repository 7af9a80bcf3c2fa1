// The job that runs Coq, and its report. Proofs run only while files are compiled; the report comes
// from a second process, which loads the results and is given nothing that an agent wrote.
import { shellWord } from "../../../languages/manifests.ts";
import { jobFolder, tagFunction, tagged } from "./prover.ts";
import type { Accepted, Report, Theorem } from "./prover.ts";
import type { CoqProject } from "./project.ts";

const falsehood = "Theorem canary : forall P : Prop, P.";
const admitted = "QuorumCanary.Unproved.canary";

/** After `Require Import Arith`, the prelude's functions on numbers have a second name. */
const normalize = String.raw`s/\bPeanoNat\.Nat\./Nat./g; s/ +/ /g`;

const words = (list: readonly string[]): string => list.map(shellWord).join(" ");

/** @param defined the full names of the definitions. */
export function coqJob(
  project: CoqProject,
  theorems: readonly Theorem[],
  defined: readonly string[],
) {
  const { folder, loadPath, options, libraries } = project;
  const own = `${"../".repeat(folder.split("/").length - 1)}${jobFolder}`;
  const flags = `-q ${words([...loadPath, ...options])} -Q ${own} QuorumCanary`;
  const script = `${tagFunction}
cd ./${shellWord(folder)} || exit
compile() { coqc ${flags} -noglob "$1" >${own}/log 2>&1; }
coqc -print-version 2>&1 | tag version
compile ${own}/Wrong.v || tag canary <${own}/log
compile ${own}/Unproved.v
mkdir ${own}/defined
order=$(coqdep -sort ${words([...loadPath, ...libraries.map(({ file }) => file)])} 2>${own}/log) ||
  { tag errors <${own}/log; order=; }
for file in $order; do
  compile "$file" && continue
  { tail -n 60 ${own}/log; echo "$file does not compile."; } | tag errors
  break
done
coqtop ${flags} <${own}/questions >/dev/null 2>&1
cd ${own} || exit
find . -name '*.out' -exec sed -i -E ${shellWord(normalize)} {} +
grep -H '' ./*.out | tag report
cd defined && find . -name '*.out' -exec sha256sum {} + | tag defined
`;
  const ask = (file: string, question: string) => `Redirect "${own}/${file}" ${question}.`;
  const statements = (inSection: boolean) =>
    theorems.flatMap((one, n) =>
      one.inSection === inSection ? ask(`s${n}`, `Check @${one.name}`) : [],
    );
  const questions = [
    ...["QuorumCanary.Unproved", ...libraries.map(({ name }) => name)].map((n) => `Require ${n}.`),
    "Set Printing Width 1000000. Set Printing Depth 1000000.",
    ask("canary", `Print Assumptions ${admitted}`),
    ...theorems.map(({ name }, n) => ask(`a${n}`, `Print Assumptions ${name}`)),
    // People read the first kind; the second is compared, so no notation may hide anything.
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

export function readCoq(output: string, theorems: readonly Theorem[]): Report {
  const files = Map.groupBy(tagged(output, "report"), (line) => line.split(":", 1)[0]);
  const printed = (file: string): readonly string[] =>
    (files.get(`./${file}.out`) ?? []).map((line) => line.slice(line.indexOf(":") + 1));
  const accepted = theorems.flatMap(({ name }, n): (readonly [string, Accepted])[] => {
    const assumes = assumptionsIn(printed(`a${n}`));
    const check = printed(`s${n}`).join(" ").replace(/\s+/gu, " ");
    const at = check.indexOf(" : ");
    return assumes && at >= 0 ? [[name, { assumes, meaning: check.slice(at + 3) }]] : [];
  });
  const version = /^\d\S*/u.exec(tagged(output, "version")[0] ?? "")?.[0];
  const log = tagged(output, "errors").join("\n");
  const canary = tagged(output, "canary").join(" ").replace(/\s+/gu, " ");
  const doubt = (): string | null => {
    if (!version) return "`coqc` is not in /usr/bin or /usr/local/bin. Install it: apt install coq";
    if (canary === "") return "Coq accepted the canary, a wrong proof of a false statement";
    if (!canary.includes("expected to have type")) return `Coq cannot check a proof: ${canary}`;
    const isListed = assumptionsIn(printed("canary"))?.some((name) => admitted.endsWith(name));
    return isListed || log !== "" ? null : "Coq did not report the canary's `Admitted`";
  };
  const tool = `Coq ${version ?? ""}`.trim();
  const defined = tagged(output, "defined").map(
    (line) => [line.slice(line.indexOf("/") + 1, -".out".length), line.slice(0, 64)] as const,
  );
  const found = { accepted: new Map(accepted), defined: new Map(defined) };
  return { tool, doubt: doubt(), errors: log || null, log, ...found };
}
