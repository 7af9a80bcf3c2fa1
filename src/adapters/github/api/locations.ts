// Tracks each repository's current name and installation by its id.
import type { RepositoryRef } from "../../../core/run/names.ts";

export interface Places {
  learn(ref: RepositoryRef): void;
  /** The same repository under its newest name and installation, as far as is known. */
  current(ref: RepositoryRef): RepositoryRef;
  /** Ids of the repositories that were last seen in an installation. */
  under(installation: number): readonly number[];
}

/** A run keeps the name that its repository had when it began; GitHub redirects it for a while. */
export function makePlaces(): Places {
  const known = new Map<number, RepositoryRef>();
  return {
    learn: (ref) => void known.set(ref.id, ref),
    current: (ref) => known.get(ref.id) ?? ref,
    under: (installation) =>
      [...known.values()].filter((one) => one.installation === installation).map((one) => one.id),
  };
}
