// What a run is frozen with that ended runs taught: its models, and what a unit takes.

/** A model as a run uses it from its start to its end. */
export interface ModelTerm {
  /** As the operator's settings call it. */
  readonly name: string;
  /** What its votes weigh beside the best one's: above 0, at most 1, a multiple of 1/1024. */
  readonly weight: number;
}

/** What ended runs of the same models took, frozen when a run starts. */
export interface Experience {
  /** How many runs. */
  readonly runs: number;
  /** Model calls of one unit, over all its attempts. */
  readonly callsPerUnit: { readonly mean: number; readonly deviation: number };
  /** Mean cost of one such call, in millionths of a dollar. */
  readonly microUsdPerCall: number;
}
