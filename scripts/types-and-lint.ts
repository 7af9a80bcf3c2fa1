// Runs `npm run check` and `npm run lint` side by side, and fails if either does.
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";

// Both are written in Go, and each of their threads works out the shared types again.
const threads = Math.max(1, Math.floor(availableParallelism() / 2));
const env = { GOMAXPROCS: String(threads), GOGC: "200", ...process.env };

for (const script of ["check", "lint"]) {
  spawn(`npm run ${script}`, { shell: true, stdio: "inherit", env }).on("close", (code) => {
    if (code !== 0) process.exitCode = 1;
  });
}
