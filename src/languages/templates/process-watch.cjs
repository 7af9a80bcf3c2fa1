// Inserted into each supervisor, which watches the process that it starts.
const readProc = (pid, name) => require("node:fs").readFileSync("/proc/" + pid + name, "utf8");

const listProc = (path) => require("node:fs").readdirSync("/proc/" + path).filter(Number);

// Processes and threads can end at any moment.
function orNothing(read) {
  try { return read(); } catch { return []; }
}

const readStat = (id) => orNothing(() => readProc(id, "/stat").split(") ").pop().split(" "));

// The processor time of a process with its descendants, also those that have ended, and whether
// anything but its first thread is at work or ready for it.
function readFamily(root) {
  const all = orNothing(() => listProc("")).map((pid) => ({ pid, stat: readStat(pid) }));
  const family = new Set(all.filter(({ pid }) => pid === root));
  for (const { pid } of family) for (const one of all) if (one.stat[1] === pid) family.add(one);
  const ticks = [...family].flatMap(({ stat }) => stat.slice(11, 15));
  const isShared = [...family].some(({ pid }) =>
    orNothing(() => listProc(pid + "/task")).some((id) => {
      const [state] = readStat(pid + "/task/" + id);
      return state === "D" || (state === "R" && id !== root);
    }));
  const pids = [...family].map(({ pid }) => Number(pid));
  return { usedMs: ticks.reduce((sum, one) => sum + 10 * one, 0), isShared, pids };
}

// Time spent waiting for a processor or a disk does not count: a busy machine gives the same rows.
// The waits of other threads and processes are lost when those end, so while any of them works,
// the processor time counts instead. A small share always counts, so that every hang ends.
const readings = {}, readingGapMs = 20, shareMin = 0.03;
function clock(pid) {
  const at = performance.now(), last = readings[pid];
  const [, waitedNs = last?.waitedNs ?? 0] = orNothing(() => readProc(pid, "/schedstat").split(" "));
  const passedMs = last ? at - last.at : 0;
  const ownMs = last ? passedMs - (waitedNs - last.waitedNs) / 1e6 : 0;
  if (last && passedMs < readingGapMs) return last.ms + ownMs;
  const family = readFamily(String(pid));
  const stepMs = last && (family.isShared || last.isShared)
    ? Math.min(passedMs, Math.max(family.usedMs - last.usedMs, shareMin * passedMs))
    : ownMs;
  readings[pid] = { ...family, at, waitedNs, ms: (last?.ms ?? 0) + stepMs };
  return readings[pid].ms;
}

// A loop that allocates must be stopped before the sandbox stops the whole job.
function isTooLarge(pid, room = 1) {
  try { return /VmRSS:\s*(\d+)/.exec(readProc(pid, "/status"))[1] > 7e5 * room; }
  catch { return false; }
}

// The process and its descendants, as `clock` has last seen them.
const familyOf = (pid) => readings[pid].pids;

Object.assign(globalThis, { clock, familyOf, isTooLarge });
