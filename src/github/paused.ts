// The operator's kill switch: paused installations get no work, and their webhooks wait.

/** Everything, or the ids of installations. */
export type Paused = "all" | readonly number[];

/** @param installation null for what belongs to the app as a whole. */
export const isPaused = (paused: Paused | undefined, installation: number | null): boolean =>
  paused === "all" || (installation !== null && (paused?.includes(installation) ?? false));
