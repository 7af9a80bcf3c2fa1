// `start`: the GitHub App; SIGTERM and SIGINT drain it.
import { openApp } from "../../app.ts";
import { deadline, onSignals } from "../interrupt.ts";
import { environment } from "../secrets.ts";
import { Refusal, type Verb } from "../verb.ts";
import { readProcess } from "../../settings.ts";

export const verb: Verb = {
  usage:
    "npm start\n\ndocs/settings.md lists the settings; `npm run quorum -- doctor` checks them.",
  options: {},
  async run(_values, terminal) {
    const own = readProcess(process.env);
    if (own.ok) terminal.keeps(own.value.data);
    const told = Promise.withResolvers<void>();
    // Before the sandbox is tried, which takes seconds: a signal in between is not lost.
    const stopListening = onSignals(["SIGTERM", "SIGINT"], () => told.resolve());
    try {
      const app = await openApp(environment());
      if (!app.ok) {
        const lines = app.error.map((line) => `- ${line}`).join("\n");
        throw new Refusal(`Quorum was not started:\n${lines}`);
      }
      await told.promise;
      // A delivery that still waits for GitHub by then stays in the inbox for the next start.
      await Promise.race([app.value.stop(), deadline()]);
      // Nor may a request that was given up keep the process alive.
      setTimeout(() => process.exit(0), 100).unref();
      return 0;
    } finally {
      stopListening();
    }
  },
};
