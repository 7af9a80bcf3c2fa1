// When people are at their desks, and when things break. Times are days since the first Monday.
export const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];
export const startMs = Date.UTC(2026, 5, 1);
export const monthDays = 30;

export const dayAt = (at: number): number => (at - startMs) / dayMs;

const holiday = { of: "cleo", from: 8, to: 18 };
const [opensAt, closesAt] = [9 / 24, 18 / 24];

/** The first time from `day` on at which somebody works. */
export function atDesk(login: string, day: number): number {
  const date = Math.floor(day);
  const isAway = login === holiday.of && date >= holiday.from && date < holiday.to;
  if (isAway || date % 7 >= 5 || day - date >= closesAt) return atDesk(login, date + 1);
  return Math.max(day, date + opensAt);
}

/** The default branch of the monorepo becomes `main`. */
export const renameDay = 14.45;

/** The App is down: for an upgrade while agents work, for an hour of work, and for a night. */
export const downtimes = [
  { from: 3.4015, minutes: 2 },
  { from: 10.39, minutes: 60 },
  { from: 21.4005, minutes: 5 },
  { from: 23.8, minutes: 600 },
];

const outageDay = 9;

/** What fails a CI job whatever the code is. @param luck from 0 to 1. */
export function ciTrouble(day: number, luck: number): string | null {
  if (Math.floor(day) === outageDay)
    return "npm error code E503\nnpm error 503 Service Unavailable";
  return luck < 0.05 ? "Error: read ECONNRESET\n    at TCP.onStreamRead" : null;
}
