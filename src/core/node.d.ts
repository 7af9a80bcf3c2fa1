// All that the type check of pure code knows of Node: what package-files.ts needs.
declare module "node:fs" {
  export function readFileSync(path: string, encoding: "utf8"): string;
}

declare module "node:path" {
  export function extname(path: string): string;
  export function join(...paths: string[]): string;
}

interface ImportMeta {
  readonly dirname: string;
  readonly filename: string;
}
