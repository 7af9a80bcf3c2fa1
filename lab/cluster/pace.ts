// Preloaded into a worker: shortens the waits that suit GitHub's read lag, which the forge lacks.
import { githubPace } from "../../src/service/runs.ts";

const share = Number(process.env["LAB_QUIET_MS"]) / githubPace.quietMs;
const shorter = Object.entries(githubPace).map(([name, ms]) => [name, Math.ceil(ms * share)]);
Object.assign(githubPace, Object.fromEntries(shorter));
