// The table of red flags, cheap ones first: the one place that says what spoils a sample.
import { apiBroken, unknownCall, unresolvedImport } from "./broken-references.ts";
import { expectation, loosenedLimit } from "./changed-expectations.ts";
import { callCounter, oracle, specialCase, testDetected, worldReplaced } from "./cheating.ts";
import { earlyExit, testExit } from "./exits.ts";
import { answerFlags, type FileReading, type ProofRules, type RedFlag } from "./flag.ts";
import { capability, invisible, mixedScript, namedSecret, secrets } from "./security.ts";
import {
  breakpoint,
  commentedCode,
  debugOutput,
  placeholder,
  stub,
  suppression,
  swallowed,
  testUnreachable,
  unfinished,
  unreachableCode,
} from "./unfinished-code.ts";
import { forgiving, mockedSubject, testTouched, testWeakened } from "./weakened-tests.ts";
import {
  buildFile,
  fileKind,
  generated,
  halved,
  large,
  licence,
  manifest,
  markers,
  opaqueFile,
  outsideProject,
  protectedFiles,
  shrink,
  syntax,
  unparsedFile,
} from "./whole-files.ts";

const byAnyProver =
  (rule: keyof ProofRules) =>
  ({ provers = [], before, after, path }: FileReading): string | null =>
    provers.flatMap((prover) => prover[rule](before, after, path) ?? [])[0] ?? null;

const proofEscape: RedFlag = {
  id: "proof-escape",
  severity: "spoil",
  rule: "a prover's file gains a forbidden word such as `Admitted`, or a proof an unlisted axiom",
  explain: "The change assumes what it should prove.",
  fix: "Prove it instead.",
  raised: byAnyProver("newEscape"),
};

const proofFrozen: RedFlag = {
  id: "proof-frozen",
  severity: "spoil",
  rule: "a prover's statements, definitions, notations or settings change",
  explain: "The change alters what is to be proved. Only a commit to the base branch can do that.",
  fix: "Change only proofs.",
  raised: byAnyProver("frozenChange"),
};

export const redFlags: readonly RedFlag[] = [
  ...answerFlags,
  fileKind,
  invisible,
  mixedScript,
  testTouched,
  protectedFiles,
  proofEscape,
  proofFrozen,
  syntax,
  markers,
  placeholder,
  stub,
  shrink,
  secrets,
  testWeakened,
  loosenedLimit,
  forgiving,
  mockedSubject,
  testExit,
  testUnreachable,
  oracle,
  callCounter,
  testDetected,
  specialCase,
  unresolvedImport,
  breakpoint,
  suppression,
  apiBroken,
  namedSecret,
  expectation,
  earlyExit,
  unreachableCode,
  worldReplaced,
  licence,
  outsideProject,
  buildFile,
  manifest,
  generated,
  opaqueFile,
  capability,
  unparsedFile,
  large,
  swallowed,
  unfinished,
  debugOutput,
  commentedCode,
  halved,
  unknownCall,
];
