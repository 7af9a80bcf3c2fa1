// How a server is run, as the program inside the sandbox reads it from a file.

/** No step is given to a shell, so a value can never become a command. */
export type ServerStep =
  /** The first of the commands that succeeds. */
  | {
      readonly kind: "run";
      readonly anyOf: readonly (readonly string[])[];
      readonly input?: string;
    }
  /** A message for the server's port, and what its reply must contain; both in hexadecimal. */
  | { readonly kind: "send"; readonly message: string; readonly success: string };

export interface Server {
  /** For people, such as "PostgreSQL 16.4". */
  readonly name: string;
  readonly port: number;
  /** Holds `data`, `log` and `pid`. */
  readonly folder: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** What its log says once it accepts connections, in lower case. */
  readonly readyText: string;
  readonly stopSignal: NodeJS.Signals;
  /** Locks that a killed server leaves behind. The process ids in them mean nothing later. */
  readonly locks: readonly string[];
  /** They make the prepared data: some before its first start, some while it runs. */
  readonly beforeStart: readonly ServerStep[];
  readonly afterStart: readonly ServerStep[];
}
