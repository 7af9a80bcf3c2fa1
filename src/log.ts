// The App's log: one line of JSON per event and action.
import { pino } from "pino";
import type { Log } from "./engine/log.ts";

/**
 * @param level the lowest level written: trace, debug, info, warn, error, fatal or silent.
 * @param file null for standard output.
 */
export const openLog = (level: string, file: string | null): Log =>
  pino({ level }, pino.destination({ dest: file ?? 1, sync: true }));
