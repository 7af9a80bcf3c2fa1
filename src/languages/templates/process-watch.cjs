/* oxlint-disable no-unused-vars -- A part of a supervisor, which declares `readFileSync`. */
// Time spent waiting for a processor does not count: a busy machine gives the same rows.
const waitedNs = {};
function clock(pid) {
  try { waitedNs[pid] = readFileSync("/proc/" + pid + "/schedstat", "utf8").split(" ")[1]; }
  catch { /* The process has ended, so its last reading stands. */ }
  return performance.now() - (waitedNs[pid] ?? 0) / 1e6;
}

// A loop that allocates must be stopped before the sandbox stops the whole job.
function isTooLarge(pid) {
  try { return /VmRSS:\s*(\d+)/.exec(readFileSync("/proc/" + pid + "/status", "utf8"))[1] > 7e5; }
  catch { return false; }
}
