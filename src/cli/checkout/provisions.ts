// What the tests of a checkout need beside its commit: packages, toolchains and generated files.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { listed } from "../../core/verify/verdict.ts";
import type { SandboxOptions } from "../../sandbox/sandbox.ts";
import type { Venv } from "../../sandbox/venv.ts";
import type { Checkout } from "./checkout.ts";
import { dependenciesOf } from "./toolchains/node.ts";
import { generatedOf } from "./generated.ts";
import { goCacheOf } from "./toolchains/go.ts";
import { Refusal } from "../verb.ts";

export interface Provisions {
  readonly options: SandboxOptions;
  /** Lines that name all of it for a person. */
  readonly lines: readonly string[];
}

/** Nothing of the checkout is executed. Throws Refusal where what is installed cannot be used. */
export function provisionsOf(checkout: Checkout): Provisions {
  const has = (file: string): boolean => checkout.read(file) !== null;
  const { folder: deps, words } = dependenciesOf(checkout);
  const venv = venvOf(checkout);
  const go = has("go.mod") ? rootOf("go", "env", "GOROOT") : null;
  const goCache = go && goCacheOf(go);
  const rust = has("Cargo.toml") ? rootOf("rustc", "--print", "sysroot") : null;
  const generated = generatedOf(checkout);
  const others = [
    ...(venv ? [`the Python environment ${venv.folder}, as it is`] : []),
    ...(go ? [`Go from ${go}`] : []),
    ...(rust ? [`Rust from ${rust}`] : []),
  ];
  const all = has("package.json") || others.length === 0 ? [words, ...others] : others;
  const names = listed([...generated.keys()]);
  return {
    options: {
      ...(deps ? { deps } : {}),
      ...(venv ? { venv } : {}),
      ...(go ? { go } : {}),
      ...(goCache ? { goCache } : {}),
      ...(rust ? { rust } : {}),
      generated,
    },
    lines: [
      `dependencies: ${all.join("; ")}`,
      ...(names === "" ? [] : [`generated files that tests see as they are now: ${names}`]),
    ],
  };
}

/** Never a committed one: a repository does not choose which folders of the host are shown. */
function venvOf(checkout: Checkout): Venv | null {
  const name = [".venv", "venv", "env"].find(
    (one) =>
      existsSync(join(checkout.path, one, "pyvenv.cfg")) &&
      [one, `${one}/pyvenv.cfg`].every((file) => checkout.read(file) === null),
  );
  if (name === undefined) return null;
  const folder = join(checkout.path, name);
  const home = /^home *= *(\/.*)$/mu.exec(readFileSync(join(folder, "pyvenv.cfg"), "utf8"))?.[1];
  const python = [join(folder, "bin/python"), ...(home ? [join(home, "python3")] : [])]
    .flatMap((path) => (existsSync(path) ? [realpathSync(path)] : []))
    .find((path) => /\/bin\/python[\w.]*$/u.test(path) && !path.startsWith(`${folder}/`));
  if (python !== undefined) return { folder, python };
  throw new Refusal(
    `The Python that ${folder} was made from is not found. Make the environment anew with ` +
      `\`python3 -m venv --clear ${name}\` and install into it. Nothing was started.`,
  );
}

/** Asked outside the checkout, whose settings could name a program to download or to run. */
function rootOf(program: string, ...words: readonly string[]): string | null {
  const said = spawnSync(program, words, { cwd: "/", encoding: "utf8", timeout: 20_000 });
  const root = said.status === 0 ? said.stdout.trim() : "";
  return root !== "" && existsSync(join(root, "bin", program)) ? realpathSync(root) : null;
}
