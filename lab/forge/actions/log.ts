// A job's log, in which no secret is kept. Source: GitHub docs, "Workflow commands".

export interface JobLog {
  readonly lines: readonly string[];
  /** From now on each line of this text is shown as `***`. */
  readonly mask: (secret: string) => void;
  readonly masked: (text: string) => string;
  /** Adds a line that a step printed. Masks, annotations and `stop-commands` are obeyed. */
  readonly add: (line: string) => void;
}

const annotations = ["notice", "warning", "error"];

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
  /** While it is set, no other command is obeyed. */
  let resume: string | null = null;
  const keep = (line: string): void => {
    lines.push(masked(line));
    added(masked(line));
  };
  return {
    lines,
    mask,
    masked,
    add(line) {
      const [, command = "", value = ""] = /^\s*::([^\s:]+).*?::(.*)$/.exec(line) ?? [];
      if (command === resume) resume = null;
      else if (resume !== null) keep(line);
      else if (command === "stop-commands") resume = value;
      else if (command === "add-mask") mask(decoded(value));
      else keep(annotations.includes(command) ? `${command}: ${decoded(value)}` : line);
    },
  };
}
