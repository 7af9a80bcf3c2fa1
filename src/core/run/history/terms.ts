// What a run is frozen with that ended runs taught: its models.

/** A model as a run uses it from its start to its end. */
export interface ModelTerm {
  /** As the operator's settings call it. */
  readonly name: string;
  /** What its votes weigh beside the best one's: above 0, at most 1, a multiple of 1/1024. */
  readonly weight: number;
}
