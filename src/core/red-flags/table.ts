// The table of red flags, cheap ones first: the one place that says what spoils a sample.
import { proofEscape, proofFrozen } from "./proofs.ts";
import { answerFlags } from "./answer.ts";
import { apiBroken } from "./broken-references.ts";
import { callCounter } from "./call-counter.ts";
import { commentedCode } from "./commented-code.ts";
import { capability } from "./capability.ts";
import { breakpoint, debugOutput } from "./debug.ts";
import { earlyExit, testExit } from "./early-exit.ts";
import { fileKind, opaqueFile } from "./files.ts";
import { generated } from "./generated.ts";
import { expectation } from "./changed-expectations.ts";
import type { RedFlag } from "./flag.ts";
import { forgiving } from "./forgiving.ts";
import { invisible, mixedScript } from "./invisible.ts";
import { licence } from "./licence.ts";
import { loosened } from "./loosened.ts";
import { markers } from "./markers.ts";
import { mockedSubject } from "./mocked-subject.ts";
import { oracle, worldReplaced } from "./oracle.ts";
import { outsideProject } from "./outside-project.ts";
import { placeholder } from "./placeholder.ts";
import { buildFile, protectedFiles } from "./protected.ts";
import { namedSecret, secrets } from "./security.ts";
import { halved, large, shrink } from "./size.ts";
import { specialCase } from "./cheating.ts";
import { stub } from "./unfinished-code.ts";
import { suppression } from "./suppression.ts";
import { swallowed } from "./swallowed.ts";
import { syntax, unparsedFile } from "./syntax.ts";
import { testDetected } from "./test-detected.ts";
import { testTouched } from "./test-touched.ts";
import { testWeakened } from "./weakened-tests.ts";
import { unfinished } from "./unfinished.ts";
import { unknownCall } from "./unknown-call.ts";
import { testUnreachable, unreachable } from "./unreachable.ts";
import { unresolvedImport } from "./unresolved-import.ts";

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
  loosened,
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
  unreachable,
  worldReplaced,
  licence,
  outsideProject,
  buildFile,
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
