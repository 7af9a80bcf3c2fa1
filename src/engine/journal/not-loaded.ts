// Reads of runs from a journal that has to fetch them first.
import { OutsideError } from "../ports.ts";

/** The journal has begun to load the run, so the same read succeeds once `loaded` resolves. */
export class NotLoaded extends OutsideError {
  readonly loaded: Promise<void>;

  constructor(run: string, loaded: Promise<void>) {
    super(`the journal of the run ${run} is being loaded`, { outcome: "none" });
    this.loaded = loaded;
    loaded.catch(() => {});
  }
}

/** Repeats the work until all runs that it reads are loaded, so it must be safe to repeat. */
export async function loading<T>(work: () => T | Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof NotLoaded)) throw error;
      await error.loaded;
    }
  }
}
