// A recipe in the settings: how it is read, and how `doctor --write` adds it.
import { describe, expect, it } from "vitest";
import { settingsFor } from "../../../src/core/config/monorepo-projects.ts";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { settingsFileWith, settingsWith, staysDetected } from "../../../src/core/config/write.ts";

function read(text: string) {
  const config = parseConfig(text);
  if (!config.ok) throw new Error(config.error.join("\n"));
  return config.value;
}

describe("a recipe in the settings", () => {
  it("keeps versions and values as they were typed", () => {
    const text = `recipe:
  toolchains: {python3: 3.10}
  services: [{kind: mysql, version: 8.0, port: "3307", password: 007}]
  env: {DEBUG: True, PORT: 80}`;
    expect(read(text).recipe).toEqual({
      toolchains: { python3: "3.10" },
      services: [{ kind: "mysql", version: "8.0", port: 3307, password: "007" }],
      env: { DEBUG: "True", PORT: "80" },
    });
  });

  it.each([
    ["toolchains: {python: 3}", 'did you mean "python3"?'],
    ["toolchains: {node: newest}", "recipe.toolchains.node: must be a version or a range"],
    ["packages: ['other::libpq']", "recipe.packages.0: must be a package of conda-forge"],
    ["env: {LD_PRELOAD: x}", "recipe.env.LD_PRELOAD: is set by the sandbox itself"],
    ["env: {A=B: x}", "is not the name of a variable"],
    [
      "services: [{kind: redis}, {kind: redis}]",
      "recipe.services.1: another service has the port 6379",
    ],
    ["services: [{kind: redis, hosts: ['a b']}]", "must be a host name"],
    ["services: [{kind: postgres, user: '--help'}]", "recipe.services.0.user: must be at most 63"],
    ["install: {download: x, files: [../a]}", "not a file inside the repository"],
    [
      "install: {download: x, files: [], path: ['a:/bin']}",
      "must be a folder inside the repository",
    ],
  ])("refuses %s", (text, mistake) => {
    expect(parseConfig(`recipe: {${text}}`)).toEqual({
      ok: false,
      error: [expect.stringContaining(mistake)],
    });
  });

  it("is overridden by a project's, field by field", () => {
    const config = read(
      "recipe: {env: {A: a}, packages: [b]}\nprojects: {p: {path: p, recipe: {env: {C: c}}}}",
    );
    const own = config.projects?.["p"];
    const project = own ? ({ ...own, name: "p", by: "option" } as const) : null;
    expect(settingsFor(config, project).recipe).toEqual({ env: { C: "c" }, packages: ["b"] });
  });
});

describe("writing the settings", () => {
  const build = { command: "mkdir -p data", source: "ci.yml" };
  const fields = { toolchains: { python3: "3.10" }, env: { A: "a: #b\nc", B: "true" } };
  const worked = {
    test: { command: "pytest", source: "pytest.ini", build },
    recipe: { source: "a\ntest: other", lacks: ["x"], ...fields },
    pinsCommands: true,
  };
  function write(existing: string | null, more: object = {}) {
    const written = settingsWith(existing, { ...worked, ...more });
    if (!written.ok) throw new Error(written.error.join("\n"));
    return written.value;
  }

  it.each([null, "", "# mine", "{version: 1}", "test:\n"])(
    "adds everything to %j, once",
    (existing) => {
      const { text } = write(existing);
      expect(read(text)).toMatchObject({ setup: "mkdir -p data", test: "pytest", recipe: fields });
      expect(text).toContain(existing === "# mine" ? "# mine" : "pytest");
      expect(write(text).added).toEqual([]);
    },
  );

  it("keeps comments and whatever is set", () => {
    const existing =
      "# top\ntest: make check # mine\nmodels: [a, b]\nrecipe:\n  # why\n  env: {}\n";
    expect(write(existing)).toEqual({
      text: `${existing}  toolchains:\n    python3: "3.10"\n`,
      added: ["recipe.toolchains"],
    });
  });

  it("only names commands that stay detected", () => {
    const { text } = write(null, { pinsCommands: false });
    expect(read(text)).toMatchObject({ setup: null, test: null, recipe: fields });
    expect(text).toContain("\n# test: pytest\n");
  });

  it("never pins a build as the tests", () => {
    expect(staysDetected({ ...worked.test, isBuildOnly: true }, [])).toBe(true);
  });

  it.each([
    ["setup: other", true],
    [null, false],
  ])("never writes an agent's recipe without its commands: %j", (existing, pinsCommands) => {
    expect(settingsWith(existing, { ...worked, pinsCommands, needsCommands: true })).toMatchObject({
      error: [expect.stringContaining("does not work without them")],
    });
  });

  const typed = [
    "# Größe   ",
    "checks: { required: [ Pruefung ] }    # für alle",
    "",
    "",
    "recipe:",
    "    services:",
    "    - {kind: mysql, password: 007}",
    "approval:   'always'   # ja",
    "",
  ].join("\n");
  const checked = typed.replace("Pruefung", "Prüfung, 検査");

  it.each([
    ["UTF-8", checked, "utf8"],
    ["UTF-8 with a mark", `\uFEFF${checked}`, "utf8"],
    ["UTF-16 with CRLF", `\uFEFF${checked.replaceAll("\n", "\r\n")}`, "utf16le"],
    ["mixed line endings", checked.replace("\n", "\r\n"), "utf8"],
    ["Latin-1", typed, "latin1"],
  ] as const)("keeps every line of a file in %s", (_, text, encoding) => {
    const written = settingsFileWith(Buffer.from(text, encoding), worked);
    const lines = Buffer.from(written.ok ? written.value.bytes : [])
      .toString(encoding)
      .split("\n");
    const old = text.split("\n").slice(0, -1);
    expect(lines.filter((line) => line.trim() && old.includes(line))).toEqual(
      old.filter((line) => line.trim()),
    );
    expect(read(lines.join("\n").trim())).toMatchObject({
      test: "pytest",
      recipe: { env: fields.env, services: [{ password: "007" }] },
    });
  });

  it("keeps comments and values where it must lay the file out anew", () => {
    const { text } = write("# für\nrecipe: {services: [{kind: mysql, password: 007}]} # alle\n");
    expect(text).toMatch(/^# für\n.*# alle\n/su);
    expect(read(text).recipe).toMatchObject({ ...fields, services: [{ password: "007" }] });
  });

  it("adds nothing to a file in Latin-1 that a run would refuse there", () => {
    const test = { ...worked.test, command: "./prüfen" };
    expect(settingsFileWith(Buffer.from(typed, "latin1"), { ...worked, test })).toMatchObject({
      error: [expect.stringContaining("UTF-8")],
    });
  });

  it("refuses a file with a mistake", () => {
    expect(settingsWith("tset: x", worked)).toMatchObject({
      error: [expect.stringContaining("tset")],
    });
  });
});
