// What a command in the sandbox learns about its machine: its variables, and an /etc without the
// host's credentials.
import {
  chmodSync,
  existsSync,
  globSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { reservedVariable } from "../../core/recipe/recipe.ts";
import { realPathOf } from "./find-tools.ts";
import { makeFolders } from "./folders.ts";
import type { Mount } from "./provision.ts";

const secretName = /TOKEN|SECRET|KEY|PASS|CREDENTIAL|AUTH|PRIVATE/iu;
const valueLengthMax = 1024;

/** What every command gets. `home` and `temporary` are folders that it may write. */
export function plainEnvironment(path: string, home: string, temporary: string) {
  return {
    PATH: path,
    HOME: home,
    TMPDIR: temporary,
    LANG: "C.UTF-8",
    TZ: "UTC",
    CI: "1",
    npm_config_update_notifier: "false",
  };
}

/** @returns why a job's variables are refused, as a sentence; null when they may be set. */
export function variableRefusalOf(env: Readonly<Record<string, string>>): string | null {
  for (const [name, value] of Object.entries(env)) {
    if (!/^[A-Z][A-Z0-9_]{0,63}$/u.test(name)) {
      return `${JSON.stringify(name)} is not a valid variable name.`;
    }
    if (reservedVariable.test(name)) return `The variable ${name} is set by the sandbox itself.`;
    if (secretName.test(name)) return `The variable ${name} could hold a secret.`;
    if (value.length > valueLengthMax || value.includes("\0")) {
      return `The value of ${name} has a zero byte or more than ${valueLengthMax} characters.`;
    }
  }
  return null;
}

// /etc holds only the settings that toolchains need to start.

const ownFiles = {
  // Tests take the name `root` for granted.
  passwd: "root:x:0:0:root:/root:/bin/sh\nuser:x:1000:1000:user:/home/u:/bin/sh\n",
  group: "root:x:0:\nuser:x:1000:\n",
  // Java and many Django settings look up the machine's own name.
  hosts: "127.0.0.1 localhost sandbox\n::1 localhost\n",
  npmrc: "",
  // Debian's launcher reads every file of this folder, and fails if there is none.
  "chromium.d/README": "",
  "maven/settings.xml": "<settings/>\n",
} as const;

const copiedPatterns = [
  "{ld.so.cache,os-release,debian_version,mime.types,protocols,services,fonts/fonts.conf}",
  // A linker that is not the system's own finds the dependencies of libraries only by these.
  "{ld.so.conf,ld.so.conf.d/*.conf}",
  "{java*,crypto-policies/back-ends/java.config,m2.conf,maven/m2.conf,maven/logging}",
  "{php.ini,php.d,php/php.ini,php/conf.d,php/*/cli,ocamlfind.conf}",
  "{ssl/certs/ca-certificates.crt,ssl/certs/java/cacerts,pki/java/cacerts}",
];
const depthMax = 8;
const privateName = /management|passw|secret|credential|keystore|\.(?:jks|p12|pfx|key|pem)$/iu;
const settingsName = /\.(?:ini|properties|conf|cfg)$/u;
const privateLine = /^[^=]*(?:passw|_pw|secret|token|licen[cs]e|key|auth|dsn)[^=]*=|:\/\/\S*[@?]/iu;

/** Package managers installed below /usr, which jobs see, keep their credentials in these. */
const hiddenPatterns = [
  "{,local/}{etc/npmrc,etc/yarnrc,etc/gemrc,etc/gitconfig,etc/pip.conf,pip.conf}",
  "local/{cargo/credentials,cargo/credentials.toml,cargo/config.toml,bundle/config}",
  "local/share/{.npmrc,.yarnrc}",
  "{share,local}/*maven*/conf/settings.xml",
];

/**
 * Fills an empty folder.
 * @param root the host's root folder.
 * @returns its mount, and those that hide files of /usr.
 */
export function writeEtc(folder: string, root = "/"): readonly Mount[] {
  const write = (name: string, content: string | Buffer): void => {
    makeFolders(folder, dirname(name));
    writeFileSync(join(folder, name), content);
    chmodSync(join(folder, name), 0o644);
  };
  const copy = (name: string): void => {
    const from = realPathOf(join(root, "etc", name));
    if (from === null || privateName.test(name) || name.split("/").length > depthMax) return;
    const entry = statSync(from);
    if ((entry.mode & 0o004) === 0) return;
    if (entry.isDirectory()) for (const below of readdirSync(from)) copy(join(name, below));
    if (!entry.isFile()) return;
    const content = readFileSync(from);
    write(name, settingsName.test(name) ? withoutSecrets(content.toString()) : content);
  };
  for (const name of globSync(copiedPatterns, { cwd: join(root, "etc") })) copy(name);
  for (const [name, text] of Object.entries(ownFiles)) write(name, text);
  // /etc is read-only inside, so the folders that mounts cover must exist beforehand.
  makeFolders(folder, "alternatives");
  const usr = join(root, "usr");
  const covers = globSync(hiddenPatterns, { cwd: usr })
    .flatMap((name) => realPathOf(join(usr, name)) ?? [])
    .filter((at) => at.startsWith(`${usr}/`) && (statSync(dirname(at)).mode & 0o005) === 0o005)
    .map((at) => ({
      from: join(folder, at.endsWith(".xml") ? "maven/settings.xml" : "npmrc"),
      at,
    }));
  const alternatives = ["/etc/alternatives"].filter(existsSync).map((at) => ({ from: at, at }));
  return [{ from: folder, at: "/etc" }, ...alternatives, ...covers];
}

const withoutSecrets = (text: string): string =>
  text
    .split("\n")
    .filter((line) => !/^\s*[#;]/u.test(line) && !privateLine.test(line))
    .join("\n");
