// Simulated examiners and voters. A patch is one word, and a call prints the word of a file.
import type { Patch, Review, Solution } from "../../src/core/election/election.ts";
import { asBlocking } from "../../src/core/election/findings.ts";
import type { Call, Decision, Objection, Vote } from "../../src/core/election/examination.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Edit } from "../../src/core/patch/edit.ts";
import type { Run } from "../../src/core/run/state.ts";
import { parsePath } from "../../src/core/tree.ts";
import { answersIn } from "../../src/core/decisions/run/listed.ts";
import { hash } from "./random.ts";

export function patchOf(files: readonly string[], text: string): Patch {
  const edits = files.map((file): Edit => {
    const path = parsePath(file);
    assert(path !== null, "a simulated path is a path");
    return { kind: "create", path, text };
  });
  return { key: text, edits, diff: `+${text}`, lines: edits.length, flags: [], warned: [] };
}

const pathsIn = ({ edits }: Patch): readonly string[] => edits.map(({ path }) => path);

const rewrite = <P extends Patch>(patch: P, text: string): P => ({
  ...patch,
  ...patchOf(pathsIn(patch), text),
  flags: patch.flags,
});

/** No call shows what is wrong with `hidden` and `unportable`. */
export const showsFault = ({ key }: Patch): boolean =>
  ["wrong", "misread", "regression"].includes(key);

const callOn = (patch: Patch): Call => ({
  input: pathsIn(patch)[0] ?? "",
  setup: [],
  script: "probe",
  result: patch.key === "reworded" ? "right" : patch.key,
});

const faultIn = (patch: Patch) => ({
  says: "The file has another word.",
  quote: "right",
  call: callOn(patch),
});

/** What a file says once a maintainer has overruled its decision. */
export const chosenWord = "chosen";

/** Every agent hears a maintainer's answers, also in a later attempt. */
export function withAnswers(patch: Solution, run: Run, isRevision: boolean): Solution {
  const own = pathsIn(patch);
  const answered = answersIn(run).flatMap(({ call }) => call ?? []);
  // A unit that has an answer of its own leaves the files of other units alone.
  const mine = answered.filter((file) => own.includes(file));
  const files = isRevision && mine.length === 0 ? answered : mine;
  if (files.length === 0) return patch;
  const chosen = patchOf([...new Set(files)], chosenWord);
  const kept = patch.edits.filter(({ path }) => !files.includes(path));
  // Like a real key, it differs wherever the code does.
  const key = showsFault(patch) ? patch.key : `${chosen.key} ${hash(JSON.stringify(kept))}`;
  const changed = { ...patch, key, diff: chosen.diff, edits: [...kept, ...chosen.edits] };
  if (!patch.examination) return changed;
  const decisions = patch.examination.decisions.map((one): Decision =>
    one.call && files.includes(one.call.input)
      ? { ...one, call: { ...one.call, result: chosenWord }, isOutdated: true }
      : one,
  );
  return { ...changed, examination: { ...patch.examination, decisions } };
}

interface Examiner {
  /** It takes the first version as it is. */
  readonly overlooks: boolean;
  /** The issue leaves the unit's word open. */
  readonly isAmbiguous: boolean;
  /** The decisions that people have seen already. */
  readonly known: readonly Decision[];
  /** It changes an elected patch. */
  readonly revises?: boolean;
}

/** Takes a version without a fault, or corrects the first. Wrong tests are corrected too. */
export function examine(task: Review, examiner: Examiner): Solution {
  const [{ versions }, { overlooks, revises = false }] = [task, examiner];
  const taken = versions.find((one) => overlooks || !showsFault(one)) ?? versions[0];
  assert(taken !== undefined, "an examiner has no version");
  const correctsCode = !overlooks && showsFault(taken);
  const wrongTests = !overlooks && taken.suite && showsFault(taken.suite) ? taken.suite : null;
  const patch = {
    ...(correctsCode ? rewrite(taken, "right") : taken),
    ...(wrongTests && { suite: rewrite(wrongTests, "amended") }),
  };
  const { input, result } = callOn(patch);
  const differ = new Set(versions.map((one) => callOn(one).result)).size > 1;
  const decision = {
    says: `${input} has the usual word.`,
    quote: "right",
    call: callOn(patch),
    others: [`It says ${chosenWord}.`],
    isDisputed: differ,
  };
  const known = taken.examination?.decisions ?? examiner.known;
  const worse = overlooks ? [] : versions.filter((one) => one !== taken && showsFault(one));
  const examination = {
    taken: taken.key,
    isCorrected: correctsCode || wrongTests !== null || revises,
    ...(task.purpose === "compare" && taken.lines > 40 && ({ isDeep: true } as const)),
    findings: correctsCode
      ? [{ ...faultIn(patch), before: taken.key, status: "corrected" } as const]
      : task.objections.map(asBlocking),
    hasUnshownFault: false,
    decisions: known.length === 0 && examiner.isAmbiguous ? [decision] : known,
    probes: ["probe"],
    comparison: {
      changed: [{ input: "say()", today: "today", after: result, kind: "asked", why: "" } as const],
      unchanged: 2,
      departures: [],
      unreached: [],
      differences: Number(differ),
      worse: worse.map(({ key }) => ({
        key,
        line: `\`say()\` gives \`${key}\`, not \`${result}\``,
      })),
    },
  };
  return { ...patch, examination };
}

/** A corrector's answer that keeps the patch as it is, with the decisions that people have seen. */
export const leaveUnchanged = (task: Review, known: readonly Decision[]): Solution =>
  examine(task, { overlooks: true, isAmbiguous: false, known, revises: true });

export const approval: Vote = { kind: "vote", objections: [], rare: [] };

/** The vote of one who finds a fault, or believes so, and fails to correct it. */
export function objectTo(patch: Patch): Vote {
  const objection: Objection = {
    ...faultIn(patch),
    should: showsFault(patch) ? "right" : "wrong",
    isRegression: patch.key === "regression",
  };
  return { ...approval, objections: [objection] };
}
