// Recognises a crash of one of Quorum's own programs in a job's output. Errors of the repository's
// code pass through those programs too, so a mere mention in a trace is not enough.

const ownFile =
  /\.quorum-(?:programs\/|run\.cjs|build\.cjs)|\/tmp\/\.?quorum-[\w./-]+\.(?:cjs|py)\b/u;
const libraryFile = /\bnode:|<anonymous>|<frozen |node_modules\/|\.quorum-library|\/lib\/python\d/u;
const traceCharsMax = 3000;

/** @returns the trace of the first crash, or null. */
export function findOwnCrash(output: string): string | null {
  if (!ownFile.test(output)) return null;
  const trace = nodeCrashIn(output) ?? pythonCrashIn(output);
  if (trace === undefined) return null;
  const shown = trace.replace(/[^\s("]*\/(?=\.quorum-)/gu, "").trim();
  const half = traceCharsMax / 2;
  const isLong = shown.length > traceCharsMax;
  return (isLong ? `${shown.slice(0, half)}\n…\n${shown.slice(-half)}` : shown).toWellFormed();
}

/** The place of the error, with its line and a pointer, and then the error with its frames. */
const sourceAndError = /^\S*:\d+\n.*\n *\^+\n(?![^]*^\S*:\d+\n.*\n *\^+\n)[^]*/mu;

/** Node names its version after an error that nothing caught. The innermost frame comes first. */
function nodeCrashIn(output: string): string | undefined {
  const beforeEachEnd = output.split(/^Node\.js v\d.*$/mu).slice(0, -1);
  return beforeEachEnd
    .map((text) => sourceAndError.exec(text.slice(-20_000))?.[0] ?? "")
    .find((trace) => {
      const thrower =
        trace.match(/^ +at .*/gmu)?.find((frame) => !libraryFile.test(frame)) ?? trace;
      // These two throw what is wrong with the repository's files.
      return ownFile.test(thrower) && !/\/(?:loader|transpile)\.cjs/u.test(thrower);
    });
}

/** The error either ended our program, whose frame is then the first, or arose in it. */
function pythonCrashIn(output: string): string | undefined {
  return output.match(/^(?:Traceback .*\n)? {2}File .*\n(?: .*\n)*.*/gmu)?.find((trace) => {
    // This is how a varied test that hangs is ended.
    if (/^quorum_observe\.Hang\b/mu.test(trace)) return false;
    const frames = (trace.match(/^ {2}File .*/gmu) ?? []).filter((one) => !libraryFile.test(one));
    const [first = "", last = ""] = [frames[0], frames.at(-1)];
    return ownFile.test(last) || (ownFile.test(first) && first.endsWith("<module>"));
  });
}
