// Changes of the example's files, for both red flags on proofs.
import { proversOf } from "../../../../src/features/proofs/model/provers.ts";
import { proofRulesOf } from "../../../../src/features/proofs/model/verdict.ts";
import { facts, files, statement, sums, unproved } from "../../../features/proofs/example.ts";
import type { Asked } from "../reading.ts";

const provers = proversOf({ provers: { coq: null, sums: sums.settings } }).map(proofRulesOf);

export const changed = (place: string, text: string, before: Asked["files"] = {}): Asked => ({
  files: { ...files, ...sums.files, ...before },
  place,
  text,
  provers,
});

export const replaced = (old: string, text: string): Asked =>
  changed("theories/Facts.v", facts.replace(old, text));

export const body = (text: string): Asked => replaced(unproved, `${statement}\n${text}`);

export const inserted = (text: string): Asked => replaced(statement, `${text}\n${statement}`);
