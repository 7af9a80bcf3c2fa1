// The provers that a repository's settings name.
import { coq } from "./coq.ts";
import { custom } from "./custom.ts";
import type { Prover, ProverSettings } from "./prover.ts";

type ProverTable = Readonly<Record<string, ProverSettings | null>>;

export const presetName = "coq";

export const proversOf = (config: { readonly provers?: ProverTable | undefined }): Prover[] =>
  Object.entries(config.provers ?? {}).map(([name, settings]) =>
    settings?.command === undefined ? coq(name, settings ?? {}) : custom(name, settings),
  );

/** Whether a file holds statements and proofs of any of them. */
export const holdsProofs = (provers: readonly Prover[], path: string): boolean =>
  provers.some((prover) => prover.isSource(path));
