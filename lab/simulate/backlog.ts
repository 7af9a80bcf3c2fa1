// Simulated backlogs: each unit of a problem is a sub-issue, which people may edit or close.
import type { Plan } from "../../src/core/brief/brief.ts";
import { assert, no, ok } from "../../src/core/kernel.ts";
import type { BacklogPort } from "../../src/engine/ports.ts";
import { arrangeBacklog, type Backlog } from "../../src/features/backlog/model.ts";
import { nextIssueOf, type Hub } from "./hub.ts";
import type { Random } from "./random.ts";

/** Never a world with editors, or with a measured number. */
export const hasBacklog = (seed: number): boolean => [13, 14].includes(seed % 16);

/** @returns the new sub-issues, which have the titles of the units. */
export function fileParts(hub: Hub, parent: number, { units }: Plan): Hub["issues"] {
  const first = nextIssueOf(hub);
  for (const [i, { title, does: body, needs: ids }] of units.entries()) {
    const needs = ids.map((id) => first + units.findIndex((one) => one.id === id));
    const part = { parent, title, needs, closedAt: Infinity };
    hub.issues.push({ number: first + i, createdAt: 0, body, part });
  }
  return hub.issues.filter(({ number }) => number >= first);
}

/** In half of the worlds, somebody closes the last part at some time. Nothing needs that one. */
export function fileBacklog(hub: Hub, plan: Plan, chance: Random, now: number) {
  const last = plan.units.length > 1 ? fileParts(hub, 7, plan).at(-1) : undefined;
  if (!last?.part || chance.chance(0.5)) return null;
  last.part.closedAt = now + chance.between(0, plan.units.length * 4 * 60_000);
  return { number: last.number, at: last.part.closedAt };
}

const openParts = ({ issues }: Hub, parent: number, now: number): Backlog["issues"] =>
  issues.flatMap(({ number, body, part }) =>
    part?.parent === parent && part.closedAt > now
      ? { issue: { number, title: part.title, body }, needs: part.needs }
      : [],
  );

/** The field for `started`; none for an issue without parts. */
export function backlogOf(hub: Hub, parent: number): { readonly backlog?: Backlog } {
  const parts = openParts(hub, parent, 0);
  if (parts.length === 0) return {};
  const backlog = arrangeBacklog(parts, []);
  assert(backlog.ok, "simulated parts have an order");
  return { backlog: backlog.value };
}

/** Every edit is a maintainer's. @param read sends one request. */
export const simulatedBacklog = (
  hub: Hub,
  now: () => number,
  read: <T>(answer: () => T) => Promise<T>,
): BacklogPort => ({
  list: ({ number }) => read(() => ({ issues: openParts(hub, number, now()), leftOut: [] })),
  reread: (parent) => read(() => ({ issues: openParts(hub, parent, now()), leftOut: [] })),
  readPart: ({ issue }) =>
    read(() => {
      const found = hub.issues.find(({ number }) => number === issue.number);
      if (!found) return ok(issue);
      if (found.part && found.part.closedAt > now()) return ok({ ...issue, body: found.body });
      const closed = { because: "it was closed", isClosed: true } as const;
      return no(found.part?.isCalledOff ? closed : { ...closed, isDone: true as const });
    }),
});
