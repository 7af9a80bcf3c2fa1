// Every red flag that a change raises.
import { parsedAt } from "../patch/place.ts";
import { textAt, withChanges } from "../tree.ts";
import type { Flagged, Proposed, Reading } from "./flag.ts";
import { redFlags } from "./table.ts";

const detailCharsMax = 300;

/**
 * Each flag that any changed file raises, once, in the order of the table, with the severity that
 * the settings give it. A detail names the files and, where the flag spoils, says what to fix.
 */
export function flagChange(input: Proposed): readonly Flagged[] {
  const { before, changes, syntax, switches } = input;
  const after = withChanges(before, changes);
  const readings = changes.map(({ path }): Reading => ({
    ...input,
    after,
    path,
    oldText: textAt(before, path) ?? "",
    newText: textAt(after, path) ?? "",
    oldParsed: parsedAt(before, path, syntax),
    newParsed: parsedAt(after, path, syntax),
  }));
  return redFlags.flatMap(({ id, severity: standard, raised, fix }) => {
    const severity = switches[id] ?? standard;
    if (severity === "off" || !raised) return [];
    const found = readings.flatMap((reading) => {
      const said = raised(reading);
      if (said === null) return [];
      return [said.startsWith(reading.path) ? said : `${reading.path}: ${said}`];
    });
    if (found.length === 0) return [];
    const advice =
      severity === "spoil" ? `. ${fix ?? "This repository forbids that; avoid it."}` : "";
    const detail = found.join("; ").slice(0, detailCharsMax - advice.length) + advice;
    return [{ id, severity, detail }];
  });
}
