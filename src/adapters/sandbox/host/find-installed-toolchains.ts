// The toolchains that can be chosen by version: where they are installed, which parts jobs see, and
// how their installations are found on the host.
import { execFile } from "node:child_process";
import { globSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, normalize } from "node:path";
import semver from "semver";
import { isExecutable, realPathOf } from "../find-tools.ts";
import { platform } from "../micromamba.ts";
import type { CondaRequest } from "../provision.ts";

interface Kit {
  readonly title: string;
  /** Its names in asdf and mise; by default the program's. */
  readonly plugins?: readonly string[];
  /** Patterns of other installations' folders; `$NAME` is a variable or one of `homes`. */
  readonly places?: readonly string[];
  /** Patterns of the program's other names on PATH. */
  readonly variants?: readonly string[];
  /** The argument that prints the version; by default `--version`. */
  readonly version?: string;
  /** Reads the version from the folder instead, which also shows that it is an installation. */
  readonly versionIn?: (root: string) => string;
  /** A command that, through a version manager's shim, prints the real program or its folder. */
  readonly locate?: readonly string[];
  /** Patterns of what jobs see. The folder may hold credentials or be shared with other things. */
  readonly parts: readonly string[];
  /** Folders outside /usr that belong to the system's installation. */
  readonly system?: readonly string[];
  /** Paths in its folders that are not worth staging for a project with packages of its own. */
  readonly globals?: RegExp;
  /** Pattern of the folder among its parts that packages are installed into. */
  readonly packages?: string;
  readonly aliases?: readonly string[];
  /** Programs beside it that must come before Quorum's own on PATH. */
  readonly companions?: readonly string[];
  readonly env?: (root: string) => Readonly<Record<string, string>>;
  /** The toolchain that runs it: for ranges of its own versions, the newest one that can. */
  readonly runtime?: {
    readonly program: string;
    readonly newest: Readonly<Record<string, number>>;
  };
  /** Absent if it is not taken from conda-forge. */
  readonly conda?: CondaKit;
}

interface CondaKit {
  readonly name: string;
  /** Newer versions are taken only on request, because many packages and plugins lag behind. */
  readonly preferred?: string;
  /** Leaves out its dependencies, which are another toolchain. */
  readonly isAlone?: boolean;
  readonly packages?: readonly string[];
  readonly headers?: CondaRequest["headers"];
  /** Packages that it needs on a host without a C compiler. */
  readonly linker?: readonly string[];
  /** Variables for a host that has one. */
  readonly withCompiler?: Readonly<Record<string, string>>;
  /** The installation's folder below the environment's, if that exists. */
  readonly root?: string;
}

/** The defaults of version managers' variables, below the home folder. */
const homes: Readonly<Record<string, string>> = {
  ASDF_DATA_DIR: ".asdf",
  BUN_INSTALL: ".bun",
  DENO_INSTALL: ".deno",
  FNM_DIR: ".local/share/fnm",
  GOPATH: "go",
  GRADLE_USER_HOME: ".gradle",
  MISE_DATA_DIR: ".local/share/mise",
  NVM_DIR: ".nvm",
  PYENV_ROOT: ".pyenv",
  RBENV_ROOT: ".rbenv",
  RUSTUP_HOME: ".rustup",
  SDKMAN_DIR: ".sdkman",
  UV_PYTHON_INSTALL_DIR: ".local/share/uv/python",
  VOLTA_HOME: ".volta",
};

const libraries = "lib/*.so*";
const jar = (name: string) => (root: string) =>
  globSync(`lib/${name}-[0-9]*.jar`, { cwd: root }).join();

const kits: Readonly<Record<string, Kit>> = {
  node: {
    title: "Node",
    plugins: ["node", "nodejs"],
    places: [
      "$NVM_DIR/versions/node/*",
      "$FNM_DIR/node-versions/*/installation",
      "$HOME/.fnm/node-versions/*/installation",
      "$VOLTA_HOME/tools/image/node/*",
      "$RUNNER_TOOL_CACHE/node/*/*",
    ],
    locate: ["node", "-p", "process.execPath"],
    parts: ["bin/{npm,npx}", "include/node", "lib/node_modules/npm", libraries],
    companions: ["npm", "npx"],
    conda: {
      name: "nodejs",
      preferred: "<=24",
      // Node's own releases bundle these libraries, so node-gyp looks for them only there.
      headers: { folder: "node", names: ["uv.h", "uv", "openssl", "zlib.h", "zconf.h"] },
    },
  },
  bun: {
    title: "Bun",
    places: ["$BUN_INSTALL"],
    locate: ["bun", "-p", "process.execPath"],
    parts: [],
    aliases: ["bunx"],
    conda: { name: "bun" },
  },
  deno: {
    title: "Deno",
    places: ["$DENO_INSTALL"],
    locate: ["deno", "eval", "console.log(Deno.execPath())"],
    parts: [],
    conda: { name: "deno" },
  },
  python3: {
    title: "Python",
    plugins: ["python"],
    places: ["$PYENV_ROOT/versions/*", "$UV_PYTHON_INSTALL_DIR/*", "$RUNNER_TOOL_CACHE/Python/*/*"],
    variants: ["python3.[0-9]", "python3.[0-9][0-9]"],
    locate: ["python3", "-ISc", "import sys; print(sys.executable)"],
    parts: ["bin/{python*,pip,pip3*,pytest}", "{lib,include}/python*", libraries],
    globals: /^site-packages\/(?!pip\b)|^test\/(?!support|__init__)|\.opt-\d\.pyc$/u,
    packages: "lib/python*/site-packages",
    aliases: ["python"],
    conda: { name: "python", preferred: "<=3.13" },
  },
  go: {
    title: "Go",
    plugins: ["go", "golang"],
    places: [
      "$GOROOT",
      "$HOME/{sdk/go*,go,.go,.local/go}",
      "$GOPATH/pkg/mod/golang.org/toolchain@*",
      "$ASDF_DATA_DIR/installs/golang/*/go",
      "$RUNNER_TOOL_CACHE/go/*/*",
      "/usr/{local/go,lib/go-*}",
    ],
    version: "version",
    // A wrapper in ~/bin has no such file, and would show ~/src to jobs.
    versionIn: (root) => /^go1\S+/u.exec(readFileSync(join(root, "VERSION"), "utf8"))?.[0] ?? "",
    locate: ["go", "env", "GOROOT"],
    parts: ["bin/gofmt", "pkg/{tool,include,linux_*}", "{src,lib,go.env,VERSION}"],
    conda: { name: "go-nocgo", withCompiler: { CGO_ENABLED: "1", CC: "cc", CXX: "c++" } },
  },
  cargo: {
    title: "Rust",
    plugins: ["rust"],
    places: ["$RUSTUP_HOME/toolchains/*"],
    locate: ["rustc", "--print", "sysroot"],
    parts: ["bin/{cargo-*,clippy-driver,rustc,rustdoc,rustfmt}", "lib/rustlib", libraries],
    conda: { name: "rust", linker: ["c-compiler"] },
  },
  java: {
    title: "Java",
    places: ["/usr/lib/jvm/*", "$SDKMAN_DIR/candidates/java/*", "$HOME/.jdks/*"],
    version: "-version",
    // A runtime without a compiler does not count. Java 8 calls itself 1.8.
    versionIn: (root) =>
      globSync("bin/javac", { cwd: root }).length === 0
        ? ""
        : (/^JAVA_VERSION="(?:1\.)?([\d.]+)/mu.exec(
            readFileSync(join(root, "release"), "utf8"),
          )?.[1] ?? ""),
    parts: ["bin/*", "{lib,jre,jmods,include,release}", "conf/{security,logging.properties}"],
    env: (root) => ({ JAVA_HOME: root }),
    conda: { name: "openjdk", preferred: "<=21", root: "lib/jvm" },
  },
  mvn: {
    title: "Maven",
    plugins: ["maven"],
    places: ["$MAVEN_HOME", "$SDKMAN_DIR/candidates/maven/*"],
    versionIn: jar("maven-core"),
    parts: ["bin/*", "{boot,lib}", "conf/logging"],
    conda: { name: "maven", preferred: "3", isAlone: true },
  },
  gradle: {
    title: "Gradle",
    places: [
      "$GRADLE_HOME",
      "$SDKMAN_DIR/candidates/gradle/*",
      "$GRADLE_USER_HOME/wrapper/dists/*/*/gradle-*",
    ],
    versionIn: jar("gradle-launcher"),
    parts: ["lib"],
    // The first range that fits counts. Some releases within a range also run on a later Java.
    runtime: {
      program: "java",
      newest: { "<5": 8, "<7": 11, "<7.3": 16, "<8.5": 17, "<8.10": 21, "<8.14": 23, "<9.1": 24 },
    },
    conda: { name: "gradle", isAlone: true },
  },
  ruby: {
    title: "Ruby",
    places: ["$RBENV_ROOT/versions/*", "$HOME/{.rubies,.rvm/rubies}/*"],
    locate: ["ruby", "-e", "puts RbConfig.ruby"],
    parts: ["bin/{gem,bundle,bundler,rake,rspec}", "lib/ruby", "include/ruby*", libraries],
    system: ["/var/lib/gems"],
    packages: "lib/ruby/gems",
    // It compiles gems with conda-forge's compilers. These packages hide none of the host's.
    conda: {
      name: "ruby",
      preferred: "<=3",
      packages: [`gcc_${platform}`, `gxx_${platform}`, "make"],
    },
  },
  php: {
    title: "PHP",
    variants: ["php[0-9].[0-9]"],
    locate: ["php", "-r", "echo PHP_BINARY;"],
    parts: ["bin/composer", "lib/php", libraries],
    conda: { name: "php", preferred: "<=8.4" },
  },
  cmake: {
    title: "CMake",
    parts: ["bin/{ctest,cpack}", "share/cmake*", libraries],
    conda: { name: "cmake", preferred: "<=3", linker: ["c-compiler", "cxx-compiler", "make"] },
  },
};

/** Any other program is looked for on PATH, and jobs see only that file. */
export const kitOf = (program: string) => ({
  version: "--version",
  ...(kits[program] ?? { title: program, plugins: [], parts: [] }),
});

// The search for installations runs nothing of a repository.

export interface ToolchainSearch {
  readonly env: NodeJS.ProcessEnv;
  /** Folders whose programs are never used, such as the checkout. */
  readonly excluded: readonly string[];
}

/** The installation's folder, given the real path of its program. */
export const rootOf = (file: string): string => dirname(dirname(file));

/** `npm run` puts these in front of the user's PATH. */
const addedByNpm = /\/(?:node_modules\/\.bin|node-gyp-bin)\/?$/u;
const shim = /\/shims\/[^/]+$|\/(?:rustup|volta-shim|mise|snap)$/u;

/** The host's folders that are on every job's PATH. */
export const sharedFolders = ["/usr/local/bin", "/usr/bin"];

const isAllowed = (path: string, { excluded }: ToolchainSearch): boolean =>
  !excluded.some((folder) => `${path}/`.startsWith(`${folder}/`));

const userPath = (search: ToolchainSearch): readonly string[] =>
  (search.env["PATH"] ?? "")
    .split(":")
    .filter((one) => one.startsWith("/") && !addedByNpm.test(one) && isAllowed(one, search));

/**
 * The real path of the program that a step such as actions/setup-node put on PATH; null if none
 * did. Those steps add folders of the tool cache, which an image's own PATH does not have.
 */
export function findWorkflowProgram(program: string, env: NodeJS.ProcessEnv): string | null {
  const cache = env["RUNNER_TOOL_CACHE"];
  if (!cache) return null;
  const folders = userPath({ env, excluded: [] }).filter((one) => one.startsWith(`${cache}/`));
  return folders.map((one) => realPathOf(join(one, program))).find((file) => file !== null) ?? null;
}

/** Yields real paths of the program: those on PATH in order, then others, the newest first. */
export async function* installationsOf(
  program: string,
  search: ToolchainSearch,
): AsyncGenerator<string> {
  for (const file of filesOf(program, search)) {
    const real = realPathOf(file);
    if (real === null || !isAllowed(real, search)) continue;
    const found = shim.test(real) ? await resolveShim(program, file, search) : real;
    if (found !== null && isAllowed(found, search)) yield found;
  }
}

function* filesOf(program: string, search: ToolchainSearch): Generator<string> {
  const { env } = search;
  const { plugins = [program], places = [], variants = [] } = kitOf(program);
  const path = [...userPath(search), ...sharedFolders];
  // Maven and Gradle prefer it to PATH, too.
  if (program === "java" && env["JAVA_HOME"]?.startsWith("/")) {
    yield join(env["JAVA_HOME"], "bin/java");
  }
  for (const folder of path) yield join(folder, program);
  const managed = plugins.flatMap((name) =>
    ["$MISE_DATA_DIR", "$ASDF_DATA_DIR"].map((top) => `${top}/installs/${name}/*`),
  );
  for (const place of [...places, ...managed]) {
    const [, name, pattern = ""] = /^(?:\$(\w+))?\/(.*)$/u.exec(`${place}/bin/${program}`) ?? [];
    const usual = name && homes[name] && join(env["HOME"] ?? "", homes[name]);
    const top = name === undefined ? "/" : env[name] || usual;
    if (top?.startsWith("/")) yield* globNewestFirst(top, [pattern]);
  }
  for (const folder of path)
    yield* globNewestFirst(folder, variants).filter((file) => !shim.test(file));
}

const globNewestFirst = (cwd: string, patterns: readonly string[]): readonly string[] =>
  globSync([...patterns], { cwd })
    .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
    .map((name) => join(cwd, name));

/** The real paths of the toolchains outside /usr that links on every job's PATH lead to. */
export function findLinkedPrograms(search: ToolchainSearch) {
  return Object.entries(kits).flatMap(([program, { variants = [] }]) => {
    const links = sharedFolders.flatMap((one) => [
      join(one, program),
      ...globNewestFirst(one, variants),
    ]);
    return [...new Set(links.flatMap((link) => realPathOf(link) ?? []))]
      .filter((file) => !file.startsWith("/usr/") && !shim.test(file) && isAllowed(file, search))
      .map((file) => ({ program, file }));
  });
}

/**
 * The C compiler on the user's PATH, or else the one on a job's, if it is installed outside /usr.
 * @returns its path on PATH, which may be a wrapper, and the folder of its installation.
 */
export async function findCompiler(search: ToolchainSearch) {
  const firstIn = (folders: readonly string[]) =>
    folders.flatMap((one) => [join(one, "cc"), join(one, "gcc")]).find(isExecutable) ?? [];
  for (const file of new Set([userPath(search), sharedFolders].flatMap(firstIn))) {
    if (!isAllowed(realPathOf(file) ?? file, search)) continue;
    // GCC and Clang both answer with the folder of their own headers.
    const headers = normalize(await outputOf(file, ["-print-file-name=include"], search));
    const [, root] = /^(\/.+)\/lib(?:64)?\/(?:gcc|clang)\//u.exec(headers) ?? [];
    if (root && !`${root}/`.startsWith("/usr/") && isAllowed(root, search)) return { file, root };
  }
  return null;
}

async function resolveShim(
  program: string,
  file: string,
  search: ToolchainSearch,
): Promise<string | null> {
  const [name, ...args] = kitOf(program).locate ?? [];
  const said = name === undefined ? "" : await outputOf(join(dirname(file), name), args, search);
  const real = said.startsWith("/") ? realPathOf(said) : null;
  if (real === null || !statSync(real).isDirectory()) return real;
  return realPathOf(join(real, "bin", basename(file)));
}

/** @returns three numbers; null if the installation is incomplete or does not run. */
export async function versionOf(program: string, file: string, search: ToolchainSearch) {
  const { version, versionIn } = kitOf(program);
  try {
    const said = versionIn?.(rootOf(file)) ?? (await outputOf(file, [version], search));
    return semver.coerce(/\d+\.\d+(?:\.\d+)?/u.exec(said)?.[0] ?? said)?.version ?? null;
  } catch {
    return null;
  }
}

/** Runs outside the checkout, whose settings could name a program to download or to run. */
function outputOf(file: string, args: readonly string[], search: ToolchainSearch): Promise<string> {
  const offline = { GOTOOLCHAIN: "local", RUSTUP_AUTO_INSTALL: "0", MISE_OFFLINE: "1" };
  const env = { ...search.env, ...offline, PATH: userPath(search).join(":") };
  return new Promise((resolve) => {
    execFile(file, args, { cwd: "/", env, timeout: 20_000 }, (error, output) =>
      resolve(error === null ? output.trim() : ""),
    );
  });
}
