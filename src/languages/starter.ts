// A starter: the files, packages and test command with which Quorum sets up a new project.
import type { Brand } from "../core/kernel.ts";

/** Lowercase words joined by hyphens, which are safe in paths, manifests and source code. */
export type ProjectName = Brand<string, "ProjectName">;

export const parseProjectName = (text: string): ProjectName | null =>
  text.length <= 60 && /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/u.test(text) ? (text as ProjectName) : null;

export interface Starter {
  /** What a brief chooses and a person approves. Journals store it, so it must not change. */
  readonly id: string;
  readonly language: string;
  readonly runner: string;
  /** Where code and tests belong, for people and agents. */
  readonly layout: (name: string) => string;
  /** How files import each other, where the language has several forms. */
  readonly imports?: string;
  /** The import path for which users write the package's name. */
  readonly entry?: string;
  readonly manifest: string;
  /** The file of the compiler's settings, which decide how code must be written. */
  readonly settings?: string;
  /** Development packages, each as `NAME [VERSION]`. */
  readonly packages: readonly string[];
  readonly test: { readonly command: string; readonly shown?: string };
  /** Matches the test files that the command runs, and the `folders/` in which it finds them. */
  readonly testPaths: RegExp;
  /** The lines of each file. One test must pass, to show that the command's report works. */
  readonly files: (name: ProjectName) => Readonly<Record<string, readonly string[]>>;
  /** Lines for .gitignore. */
  readonly ignored: readonly string[];
  /** The lines of a GitHub Actions job's steps after the checkout. */
  readonly steps: readonly string[];
}
