// How much a model reasons before it answers.

export const efforts = ["low", "medium", "high", "xhigh", "max"] as const;
export type Effort = (typeof efforts)[number];

/** The fields of a draw. @param chosen what the settings say for its role. */
export const chooseEffort = (chosen: Effort | undefined, usual: Effort) =>
  chosen ? ({ effort: chosen, isEffortChosen: true } as const) : { effort: usual };
