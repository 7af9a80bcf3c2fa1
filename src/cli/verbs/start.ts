// `start`: the GitHub App, or at first the page that creates it; SIGTERM and SIGINT drain it.
import { setFlagsFromString } from "node:v8";
import { openApp } from "../../app.ts";
import { dataFolder } from "../../service/settings.ts";
import { offerAppSetup } from "../app-setup/offer.ts";
import { loadServiceEnvironment } from "../app-setup/variables.ts";
import { onSignals, shutdownDeadline } from "../interrupt.ts";
import { flag, Refusal, type Verb } from "../verb.ts";

const hint =
  "\nTo create the app in a browser instead, start in a terminal, or run " +
  "`npm run quorum -- start --setup`.";

export const verb: Verb = {
  usage:
    "npm start\n\nWithout an app, it prints a link to a page that creates one. " +
    "docs/settings.md lists the settings,\nwhich may also be in .env; " +
    "`npm run quorum -- doctor --for start` checks them.",
  options: {
    setup: flag("without an app, print that link even outside a terminal"),
    role: { type: "string", help: "with QUORUM_DATABASE_URL: web, worker or all (the default)" },
  },
  async run(values, terminal) {
    keepHeapSmall();
    const { env: given, isBlank } = loadServiceEnvironment();
    const { role } = values;
    // A service that lost its settings must fail, not wait for somebody who never comes.
    const offersSetup = isBlank && (values["setup"] === true || process.stdout.isTTY);
    // A person reads the log of a setup or in a terminal. Anywhere else a collector expects JSON.
    const isRead = (offersSetup || process.stdout.isTTY) && !given["LOG_FORMAT"]?.trim();
    const env = {
      ...given,
      ...(typeof role === "string" && { QUORUM_ROLE: role }),
      ...(isRead && { LOG_FORMAT: "pretty" }),
    };
    terminal.keeps(dataFolder(env));
    const told = Promise.withResolvers<void>();
    // A log collector expects only log lines, and those say that the app is draining.
    const isLogged = !process.stderr.isTTY;
    // Before the sandbox is tried, which takes seconds: a signal in between is not lost.
    const stopListening = onSignals(["SIGTERM", "SIGINT"], () => told.resolve(), isLogged);
    try {
      const app = offersSetup ? await offerAppSetup(env, told.promise) : await openApp(env);
      if (app === null) return 0;
      if (!app.ok) {
        const lines = app.error.map((line) => `- ${line}`).join("\n");
        throw new Refusal(
          `Quorum was not started:\n${lines}${isBlank && !offersSetup ? hint : ""}`,
        );
      }
      await told.promise;
      // A delivery that still waits for GitHub by then stays in the inbox for the next start.
      await Promise.race([app.value.stop(), shutdownDeadline()]);
      // Nor may a request that was given up keep the process alive.
      setTimeout(() => process.exit(0), 100).unref();
      return 0;
    } finally {
      stopListening();
    }
  },
};

/**
 * Keeps the App's heap close to what it needs, since it runs for weeks and mostly waits.
 * By default, V8 lets the heap grow to four times its live data, and unused buffers pile up to
 * 64 MB. It reads these flags whenever it sets the next limit.
 */
function keepHeapSmall(): void {
  setFlagsFromString("--heap-growing-percent=12");
  // Other versions do not know this flag, and would say so on standard error.
  if (process.versions.v8.startsWith("13.")) {
    setFlagsFromString("--external-memory-accounted-in-global-limit");
  }
}
