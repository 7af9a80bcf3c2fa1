// The toolchains that a plan asks for beside the recipe's, so that agents can try code on them.
import { no, ok, type Brand, type Result } from "../kernel.ts";
import { clipText } from "../text/clip.ts";
import { setups } from "./recipe.ts";

/** A name and a version, such as `python3.7`. Agents call the toolchain by it. */
export type Toolchain = Brand<string, "Toolchain">;

export const toolchainsMax = 4;

const nameOf = (program: string): string => program.replace(/\d$/u, "");

/** The name of its main program without any version, that program in recipes, and its version. */
export function partsOf(text: string) {
  const [, said = "", version = ""] =
    /^([a-z]+(?:\.js)?) ?(\d{1,3}(?:\.\d{1,3}){0,2})$/u.exec(text.toLowerCase()) ?? [];
  const { program } =
    setups.find((one) => nameOf(one.program) === said || one.otherNames?.includes(said)) ?? {};
  const name = program && nameOf(program);
  // `python3` is the recipe's own.
  return name && program && program !== name + version ? { name, program, version } : null;
}

/** Reads `python 3.7`. */
export function parseToolchain(text: string): Result<Toolchain, string> {
  const parts = partsOf(text);
  if (parts) return ok((parts.name + parts.version) as Toolchain);
  const names = setups.map(({ program }) => nameOf(program)).join(", ");
  return no(`\`toolchain: ${clipText(text, 80)}\` is not one of ${names} with one version.`);
}
