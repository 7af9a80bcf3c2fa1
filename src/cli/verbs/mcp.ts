// `quorum mcp`: serves checks, probes and votes to a coding agent on standard input and output.
import { resolve } from "node:path";
import { finished } from "node:stream/promises";
import { serveStdio } from "@modelcontextprotocol/server/stdio";
import { openJobs } from "../agents/jobs.ts";
import { openMcpServer } from "../agents/mcp-server.ts";
import { serveRepositories } from "../agents/served-repositories.ts";
import { onSignals } from "../interrupt.ts";
import { callersFolder } from "../terminal.ts";
import { numberOf, operandsOf, option, Refusal, textOf, type Verb } from "../verb.ts";

/** The shortest time after which a host is known to give up on a tool is 60 seconds. */
const waitSeconds = 45;
const tooLarge = "A request has more than 10 MiB. Start the server again, and send less.";

export const verb: Verb = {
  options: {
    repo: option(
      "PATH",
      "the repository to serve (default: the current folder); name more after the options",
    ),
    wait: option("SECONDS", `answer with a handle after this time (default: ${waitSeconds})`),
  },
  takesOperands: true,
  usage: "npm run quorum -- init --agent claude --repo ~/project   # registers this server",

  async run(values) {
    // Gemini CLI passes a variable that is not set as an empty one, or as its placeholder.
    for (const [name, value] of Object.entries(process.env)) {
      if (value === "" || value === `\${${name}}`) Reflect.deleteProperty(process.env, name);
    }
    const patienceMs = 1000 * numberOf(values, "wait", { min: 0, max: 3600 }, waitSeconds);
    const named = [textOf(values, "repo") ?? [], operandsOf(values)]
      .flat()
      // A host that does not expand this starts its servers in the project.
      .filter((one) => one !== "${workspaceFolder}");
    const folders = (named.length > 0 ? named : ["."]).map((one) => resolve(callersFolder(), one));
    const serving = { jobs: openJobs(), repositories: serveRepositories(folders), patienceMs };
    const ended = Promise.withResolvers<unknown>();
    const connection = serveStdio(() => openMcpServer(serving), {
      onerror({ message }) {
        // The transport closes, without the request's id to answer.
        if (message.includes("exceeded maximum size")) ended.resolve(new Refusal(tooLarge));
      },
    });
    const stopListening = onSignals(["SIGINT", "SIGTERM", "SIGHUP"], ended.resolve, true);
    finished(process.stdin).then(ended.resolve, ended.resolve);
    const cause = await ended.promise;
    await Promise.all([connection.close(), serving.jobs.close()]);
    stopListening();
    if (cause instanceof Refusal) throw cause;
    return 0;
  },
};
