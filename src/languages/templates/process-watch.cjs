// Inserted into each supervisor, which watches the process that it starts.
const readProc = (pid, name) => require("node:fs").readFileSync("/proc/" + pid + name, "utf8");

// Time spent waiting for a processor does not count: a busy machine gives the same rows.
const waitedNs = {};
function clock(pid) {
  try { waitedNs[pid] = readProc(pid, "/schedstat").split(" ")[1]; }
  catch { /* The process has ended, so its last reading stands. */ }
  return performance.now() - (waitedNs[pid] ?? 0) / 1e6;
}

// A loop that allocates must be stopped before the sandbox stops the whole job.
function isTooLarge(pid) {
  try { return /VmRSS:\s*(\d+)/.exec(readProc(pid, "/status"))[1] > 7e5; }
  catch { return false; }
}

Object.assign(globalThis, { clock, isTooLarge });
