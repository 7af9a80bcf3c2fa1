// The way in which any test runner names its tests: it writes JUnit XML to a known place.

/** A command writes to this path with `.xml` or another ending, or into a folder of this name. */
export const junitPath = "/tmp/quorum-junit";

const heading = "--- JUnit XML that the command wrote ---";

/** The command, followed by its reports if it names their place. Its exit code stays. */
export const withJunitFiles = (command: string): string =>
  command.includes(junitPath)
    ? `(${command}\n); r=$?; echo; echo '${heading}'; ` +
      `find ${junitPath}* -type f -name '*.xml' -print0 2>/dev/null | sort -z | ` +
      `xargs -0r awk 'FNR == 1 { print "\\f" } 1'; exit $r`
    : command;

/** The files of the reports. A form feed precedes each, because XML cannot contain one. */
export const filesIn = (reports: string): readonly string[] =>
  reports.split("\f\n").filter((text) => text.trim() !== "");

/** Separates what a command printed from its reports, so that no test is counted twice. */
export function splitAtJunit(output: string): { printed: string; reports: string | null } {
  const at = output.lastIndexOf(`\n${heading}\n`);
  if (at === -1) return { printed: output, reports: null };
  const reports = output.slice(at + heading.length + 2);
  return { printed: output.slice(0, at), reports: reports.trim() === "" ? null : reports };
}
