// The coding agents that Quorum plugs into: their files in a repository, and their hooks' formats.

export interface Host {
  readonly title: string;
  /** The folder in which it looks for skills. */
  readonly skills: string;
  readonly server: {
    readonly file: string;
    /** For a host that starts servers in another folder than the project's. */
    readonly args?: readonly string[];
    /** For a host that hides variables from its servers: the fields that let these through. */
    passVariables?(names: readonly string[]): Readonly<Record<string, object>>;
  };
  readonly hooks: {
    readonly file: string;
    /** The host means this file for one person, and not for git. */
    readonly isPersonal?: true;
    /** Its names for the start and the end of a turn. */
    readonly events: { readonly start: string; readonly end: string };
    /** Commands stand in groups, `{ hooks: [...] }`, or else directly in a file of version 1. */
    readonly hasGroups: boolean;
    /** The unit of `timeout`. */
    readonly timeoutUnitMs: number;
  };
  /** The answer that makes the agent go on, with a text for it. */
  handBack(text: string): object;
  /** The answer that ends the turn, with a text for the person. */
  tell(text: string): object;
  /** What the person must do before the host uses the files. */
  readonly trust: string;
}

const tell = (systemMessage: string) => ({ systemMessage });
const block = (reason: string) => ({ decision: "block", reason });

export const hosts = {
  claude: {
    title: "Claude Code",
    skills: ".claude/skills",
    server: { file: ".mcp.json" },
    hooks: {
      file: ".claude/settings.local.json",
      isPersonal: true,
      events: { start: "UserPromptSubmit", end: "Stop" },
      hasGroups: true,
      timeoutUnitMs: 1000,
    },
    handBack: block,
    tell,
    trust: "start it in the top folder, trust that, and approve the MCP server quorum.",
  },
  codex: {
    title: "Codex",
    skills: ".agents/skills",
    server: {
      file: ".codex/config.toml",
      passVariables: (names) => ({ env_vars: names }),
    },
    hooks: {
      file: ".codex/hooks.json",
      events: { start: "UserPromptSubmit", end: "Stop" },
      hasGroups: true,
      timeoutUnitMs: 1000,
    },
    handBack: block,
    tell,
    trust: "trust the project, then both hooks under /hooks. Until then, it skips them.",
  },
  cursor: {
    title: "Cursor",
    skills: ".agents/skills",
    server: { file: ".cursor/mcp.json", args: ["--repo", "${workspaceFolder}"] },
    hooks: {
      file: ".cursor/hooks.json",
      events: { start: "beforeSubmitPrompt", end: "stop" },
      hasGroups: false,
      timeoutUnitMs: 1000,
    },
    handBack: (text) => ({ followup_message: text }),
    // Cursor has no such field. It shows standard error in its output channel for hooks.
    tell: () => ({}),
    trust: "trust the workspace, and enable the MCP server quorum in its settings.",
  },
  gemini: {
    title: "Gemini CLI",
    skills: ".agents/skills",
    server: {
      file: ".gemini/settings.json",
      passVariables: (names) => ({
        env: Object.fromEntries(names.map((one) => [one, `\${${one}}`])),
      }),
    },
    hooks: {
      file: ".gemini/settings.json",
      events: { start: "BeforeAgent", end: "AfterAgent" },
      hasGroups: true,
      timeoutUnitMs: 1,
    },
    handBack: (reason) => ({ decision: "deny", reason }),
    tell,
    trust: "start it in the top folder, and trust that. It warns once about the new hooks.",
  },
} as const satisfies Record<string, Host>;

export type HostName = keyof typeof hosts;

export const isHostName = (name: string): name is HostName => Object.hasOwn(hosts, name);

/** The time that a check gets at the end of a turn. */
export const checkLimitMs = 120_000;

/** The hosts wait longer, so that a check which is cut off can still clean up. */
export const hookLimitMs = checkLimitMs + 30_000;
