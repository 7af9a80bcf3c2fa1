// A job's log, in which no secret is kept. Source: GitHub docs, "Workflow commands".

export interface JobLog {
  readonly lines: readonly string[];
  /** From now on each line of this text is shown as `***`. */
  readonly mask: (secret: string) => void;
  readonly masked: (text: string) => string;
  /** Adds a line that a step printed, or obeys it if it is `::add-mask::`. */
  readonly add: (line: string) => void;
}

const decoded = (value: string): string =>
  value.replaceAll("%0D", "\r").replaceAll("%0A", "\n").replaceAll("%25", "%");

export function openLog(added: (line: string) => void): JobLog {
  const lines: string[] = [];
  const secrets: string[] = [];
  const mask = (secret: string): void => {
    secrets.push(...secret.split("\n").flatMap((line) => line.trim() || []));
    secrets.sort((a, b) => b.length - a.length);
  };
  const masked = (text: string): string =>
    secrets.reduce((rest, secret) => rest.replaceAll(secret, "***"), text);
  return {
    lines,
    mask,
    masked,
    add(line) {
      const secret = /^\s*::add-mask::(.*)$/.exec(line)?.[1];
      if (secret !== undefined) return mask(decoded(secret));
      lines.push(masked(line));
      added(masked(line));
    },
  };
}
