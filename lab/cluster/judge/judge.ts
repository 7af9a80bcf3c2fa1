// Every promise that a cluster is held to, with its violations.
import type { Evidence } from "../evidence.ts";
import { slow } from "./delays.ts";
import { exceeded } from "./limits.ts";
import { lost, unfinished } from "./lost.ts";
import { rebought, together, twice } from "./twice.ts";

const judges = { lost, unfinished, twice, rebought, together, exceeded, slow };

/** @returns one line for each violation, which starts with its kind. */
export const judge = (evidence: Evidence): readonly string[] =>
  Object.entries(judges).flatMap(([kind, find]) => find(evidence).map((one) => `${kind}: ${one}`));
