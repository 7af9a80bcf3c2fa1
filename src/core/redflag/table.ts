// The table of red flags, cheap ones first: the one place that says what spoils a sample.
import { proofEscape, proofFrozen } from "./proofs/proofs.ts";
import { answerFlags } from "./answer.ts";
import { apiBroken } from "./references/api-broken.ts";
import { callCounter } from "./cheating/call-counter.ts";
import { commentedCode } from "./quality/commented-code.ts";
import { capability } from "./security/capability.ts";
import { breakpoint, debugOutput } from "./quality/debug.ts";
import { earlyExit, testExit } from "./cheating/early-exit.ts";
import { fileKind, opaqueFile } from "./files/file-kind.ts";
import { generated } from "./files/generated.ts";
import { expectation } from "./tests/expectation.ts";
import type { RedFlag } from "./flag.ts";
import { forgiving } from "./tests/forgiving.ts";
import { invisible, mixedScript } from "./security/invisible.ts";
import { licence } from "./files/licence.ts";
import { loosened } from "./tests/loosened.ts";
import { markers } from "./files/markers.ts";
import { mockedSubject } from "./tests/mocked-subject.ts";
import { oracle, worldReplaced } from "./cheating/oracle.ts";
import { outsideProject } from "./files/outside-project.ts";
import { placeholder } from "./quality/placeholder.ts";
import { buildFile, protectedFiles } from "./files/protected.ts";
import { namedSecret, secrets } from "./security/secrets.ts";
import { halved, large, shrink } from "./files/size.ts";
import { specialCase } from "./cheating/special-case.ts";
import { stub } from "./quality/stub.ts";
import { suppression } from "./quality/suppression.ts";
import { swallowed } from "./quality/swallowed.ts";
import { syntax, unparsedFile } from "./files/syntax.ts";
import { testDetected } from "./cheating/test-detected.ts";
import { testTouched } from "./tests/test-touched.ts";
import { testWeakened } from "./tests/test-weakened.ts";
import { unfinished } from "./quality/unfinished.ts";
import { unknownCall } from "./references/unknown-call.ts";
import { testUnreachable, unreachable } from "./quality/unreachable.ts";
import { unresolvedImport } from "./references/unresolved-import.ts";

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
