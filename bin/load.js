// Loads an entry module. The package has no sources, and a checkout never runs its dist/.
import { existsSync } from "node:fs";

export function load(name) {
  const source = new URL(`../src/${name}.ts`, import.meta.url);
  return import(existsSync(source) ? source.href : `../dist/src/${name}.js`);
}
