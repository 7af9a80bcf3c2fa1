// `init --agent` and `init --pre-commit` on real repositories.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse as parseJsonc } from "jsonc-parser";
import { parse as parseToml } from "smol-toml";
import { describe, expect, it } from "vitest";
import { parse as parseYaml } from "yaml";
import { top } from "../../tidy/source.ts";
import { inProcess } from "../in-process.ts";
import { bare } from "../quorum.ts";
import { emptyFolder, openLibrary } from "./library.ts";

const [node, entry] = [process.execPath, join(top, "bin/quorum.js")];
const all = ["--agent", "claude, Codex,cursor,gemini", "--pre-commit"];

function openRepository(files: Readonly<Record<string, string>> = {}) {
  const library = openLibrary();
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(library.folder, file)), { recursive: true });
    writeFileSync(join(library.folder, file), text);
  }
  return {
    ...library,
    init: (...args: string[]) => inProcess(["init", "--repo", library.folder, ...args]),
    read: (file: string) => readFileSync(join(library.folder, file), "utf8"),
  };
}

const hook = (name: string, timeout: number) => ({
  command: `${node} ${entry} hook ${name}; exit 0`,
  timeout,
});
const group = (name: string, timeout: number) => [
  { hooks: [{ type: "command", ...hook(name, timeout) }] },
];

const env = expect.objectContaining({ NODE_EXTRA_CA_CERTS: "${NODE_EXTRA_CA_CERTS}" });

it("passes the credentials of the registries file on, by their names", async () => {
  const { read, folder } = openRepository({ registries: "- token: ${OUR_TOKEN}" });
  await inProcess(["init", "--repo", folder, "--agent", "codex"], {
    QUORUM_REGISTRIES_PATH: join(folder, "registries"),
  });
  expect(read(".codex/config.toml")).toMatch(/^env_vars = .*"OUR_TOKEN"/mu);
});

it("writes no path of this machine into pre-commit's committed settings", async () => {
  const { init, sh } = openRepository({ ".pre-commit-config.yaml": "repos: []\n" });
  sh("save settings");
  expect((await init("--pre-commit")).err).toContain(".git/hooks/pre-push");
  expect(sh("git status --porcelain")).toBe("");
});

describe("new files", () => {
  it("are in each host's form, stay out of git, and are the same the second time", async () => {
    const { init, read, sh } = openRepository();
    const first = await init(...all);
    expect([first.code, first.err]).toEqual([0, ""]);
    expect(first.out).toContain("Wrote .gemini/settings.json: MCP server and hooks.");
    const quorum = { command: node, args: [entry, "mcp"] };
    expect(JSON.parse(read(".mcp.json"))).toEqual({ mcpServers: { quorum } });
    expect(parseToml(read(".codex/config.toml"))).toMatchObject({ mcp_servers: { quorum } });
    expect(JSON.parse(read(".cursor/mcp.json")).mcpServers.quorum.args).toContain("--repo");
    for (const [name, file] of [
      ["claude", ".claude/settings.local.json"],
      ["codex", ".codex/hooks.json"],
    ] as const) {
      expect(JSON.parse(read(file))).toEqual({
        hooks: { UserPromptSubmit: group(`${name} --start`, 30), Stop: group(name, 150) },
      });
    }
    expect(JSON.parse(read(".cursor/hooks.json"))).toEqual({
      version: 1,
      hooks: { beforeSubmitPrompt: [hook("cursor --start", 30)], stop: [hook("cursor", 150)] },
    });
    expect(JSON.parse(read(".gemini/settings.json"))).toEqual({
      mcpServers: { quorum: { ...quorum, env } },
      hooks: { BeforeAgent: group("gemini --start", 30_000), AfterAgent: group("gemini", 150_000) },
    });
    expect(read(".claude/skills/quorum/SKILL.md")).toMatch(/^---\nname: quorum\n/u);
    expect(sh("git ls-files --others --exclude-standard").split("\n")).toEqual([
      ".agents/skills/quorum/SKILL.md",
      ".claude/skills/quorum/SKILL.md",
    ]);
    expect((await init(...all)).out).not.toMatch(/Wrote|Updated|machine/u);
  });

  it("name a global install without a path, by a command that cannot fail a turn", () => {
    const { folder, cache, read, sh } = openRepository();
    const bin = emptyFolder();
    writeFileSync(join(bin, "quorum"), `#!/usr/bin/env node\nimport("${entry}");`, { mode: 0o755 });
    const env = { ...bare, QUORUM_CACHE: cache, PATH: `${bin}:${dirname(node)}:${bare["PATH"]}` };
    execFileSync("quorum", ["init", "--agent", "cursor"], { cwd: folder, env });
    const { command } = JSON.parse(read(".cursor/hooks.json")).hooks.beforeSubmitPrompt[0];
    expect(command).toBe("quorum hook cursor --start; exit 0");
    expect(sh("git status --porcelain")).toContain(".cursor/");
    const run = (PATH: string) =>
      spawnSync("/bin/sh", ["-c", command], { cwd: folder, env: { ...env, PATH } });
    expect(run(env.PATH).stdout.toString()).toBe('{"continue":true}\n');
    expect(run(folder).status).toBe(0);
  });
});

describe("existing files", () => {
  it("keep their comments, other hooks, tabs, line endings and byte order mark", async () => {
    const lines = [
      "\uFEFF// Ours.",
      "{",
      '\t"theme": "dark", /* why */',
      '\t"hooks": {',
      '\t\t"AfterAgent": [',
      '\t\t\t{ "hooks": [{ "command": "lint" },',
      '\t\t\t\t{ "command": "\'/o ld/quorum.js\' hook gemini" }] },',
      "\t\t],",
      "\t},",
      '\t"mcpServers": {',
      '\t\t"quorum": { "command": "quorum", "args": ["mcp", "--wait", "9"], "trust": true }',
      "\t}",
      "}",
    ];
    const { init, read } = openRepository({ ".gemini/settings.json": lines.join("\r\n") });
    const { out } = await init("--agent", "gemini");
    expect(out).toContain("Do not commit Quorum's entries in .gemini/settings.json");
    const text = read(".gemini/settings.json");
    expect(text.split("\r\n").slice(0, 3)).toEqual(lines.slice(0, 3));
    expect(text).not.toMatch(/[^\r]\n|^ /mu);
    expect(parseJsonc(text.slice(1))).toEqual({
      theme: "dark",
      hooks: {
        AfterAgent: [{ hooks: [{ command: "lint" }, hook("gemini", 150_000)] }],
        BeforeAgent: group("gemini --start", 30_000),
      },
      mcpServers: {
        quorum: { command: node, args: [entry, "mcp", "--wait", "9"], trust: true, env },
      },
    });
  });

  it("keep a command that the person has wrapped", async () => {
    const hooks = '{"hooks":{"Stop":[{"hooks":[{"command":"make lint && quorum hook claude"}]}]}}';
    const server = '{"mcpServers":{"quorum":{"command":"wsl","args":["quorum","mcp"]}}}';
    const own = ".claude/settings.local.json";
    const { init, read } = openRepository({ [own]: hooks, ".mcp.json": server });
    await init("--agent", "claude");
    expect(JSON.parse(read(own)).hooks.Stop).toEqual(JSON.parse(hooks).hooks.Stop);
    expect(read(".mcp.json")).toBe(server);
  });

  it("keep every byte of TOML but Quorum's command", async () => {
    const other = '# Ours.\nmodel = "m" # why\n\n[mcp_servers.other]\ncommand = "x"';
    const added = openRepository({ ".codex/config.toml": other });
    await added.init("--agent", "codex");
    expect(added.read(".codex/config.toml")).toContain(`${other}\n\n[mcp_servers.quorum]\n`);

    const settings = (command: string, args: string) =>
      `[mcp_servers.quorum]\ncommand = "${command}" # ours\nargs = ${args}\n` +
      'enabled = false\n\n[mcp_servers.other]\ncommand = "x"';
    const old = settings("/old/node", '[\n  "/old/bin/quorum.js",\n  "mcp",\n]');
    const updated = openRepository({ ".codex/config.toml": old });
    await updated.init("--agent", "codex");
    expect(updated.read(".codex/config.toml").replace(/^env_vars.*\n/mu, "")).toBe(
      settings(node, `[ "${entry}", "mcp" ]`),
    );
  });

  it.each([
    "# Ours.\nrepos:\n-   repo: meta\n    hooks:\n    -   id: identity # why\nfail_fast: true\n",
    "repos:\n  - repo: meta\n    hooks: [{ id: identity }]\n\n# The end.",
    "repos: []\n",
  ])("of pre-commit get one hook, which follows Quorum: %j", async (before) => {
    const file = ".pre-commit-config.yaml";
    const { init, read, sh } = openRepository({ [file]: before });
    expect((await init("--pre-commit")).err).toBe("");
    const text = read(file);
    for (const line of before.replace(" []", "").split("\n")) expect(text).toContain(line);
    expect(parseYaml(text).repos.at(-1).hooks).toMatchObject([
      { entry: `${node} ${entry} hook pre-push`, stages: ["pre-push"] },
    ]);
    sh(`sed -i 's|entry: .*|entry: quorum hook pre-push|' ${file}`);
    await init("--pre-commit");
    expect(read(file)).toBe(text);
  });

  it.each([
    [".mcp.json", '{\n"a": }', "is not valid JSON (ValueExpected in line 2)"],
    [".mcp.json", '{"mcpServers":{"quorum":{"command":"other"}}}', "another MCP server"],
    [".cursor/hooks.json", '{"hooks":{"stop":{}}}', "other than a list for stop"],
    [".gemini/settings.json", "[]", "other than an object"],
    [".codex/config.toml", "a = ", "is not valid TOML"],
    [".codex/config.toml", "mcp_servers = {}", "Put this in it:\n\n[mcp_servers.quorum]"],
    [".pre-commit-config.yaml", "repos: [", "is not valid YAML"],
    [".pre-commit-config.yaml", "repos: [{ repo: meta }]", "cannot be edited safely"],
    [".codex", "", "is no folder"],
  ])("stop everything if %s holds %j", async (file, text, cause) => {
    const { init, read, sh } = openRepository({ [file]: text });
    const { code, err } = await init(...all);
    expect([code, err]).toEqual([1, expect.stringContaining(cause)]);
    expect([read(file), sh("git ls-files --others")]).toEqual([text, file]);
  });
});

describe("links", () => {
  it.each([
    ["a folder outside", "ln -s OUTSIDE .claude"],
    ["a missing file outside", "ln -s OUTSIDE/new .mcp.json"],
    ["git's own folder", "ln -s .git .claude"],
  ])("are not followed to %s", async (_, script) => {
    const [{ init, sh }, outside] = [openRepository(), emptyFolder()];
    sh(script.replace("OUTSIDE", outside));
    const { code, err } = await init("--agent", "claude");
    expect([code, err, readdirSync(outside)]).toEqual([1, expect.stringContaining("link"), []]);
  });

  it("are followed within the repository", async () => {
    const { init, sh } = openRepository();
    sh("mkdir -p .agents/skills .claude; ln -s ../.agents/skills .claude/skills");
    const { out } = await init("--agent", "claude,codex");
    expect(out.match(/\S+SKILL.md/gu)).toEqual([".agents/skills/quorum/SKILL.md"]);
  });
});

it.each([
  [["--agent", "claude,vim"], 'but not "vim"'],
  [["--agent", "claude", "--app"], "--app is for the workflow"],
])("refuses %j", async (args, said) => {
  const { code, err } = await openRepository().init(...args);
  expect([code, err]).toEqual([2, expect.stringContaining(said)]);
});
