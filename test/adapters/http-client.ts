// Calls a model and GitHub at each address in its arguments, and prints the results as JSON.
import { generateKeyPairSync } from "node:crypto";
import dns from "node:dns";
import { machineClock } from "../../src/adapters/clock.ts";
import { readRegistration } from "../../src/adapters/github/api/registration-check.ts";
import type { GithubSettings } from "../../src/adapters/github/settings.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { draw, prompt, settings } from "./models/questions.ts";

// Every name leads to the test's own listeners.
const { lookup } = dns;
Reflect.set(dns, "lookup", (_: string, ...rest: unknown[]): unknown =>
  Reflect.apply(lookup, dns, ["127.0.0.1", ...rest]),
);

const keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
const privateKey = keys.privateKey.export({ type: "pkcs8", format: "pem" });
const results: string[] = [];
for (const apiUrl of process.argv.slice(2)) {
  const model = openModel(settings({ OPENAI_BASE_URL: apiUrl }), machineClock, null);
  const sample = await model.sample(prompt, draw);
  const app = await readRegistration(
    { apiUrl, appId: 1, privateKey } as GithubSettings,
    machineClock,
  );
  results.push(
    sample.kind === "failed" ? sample.because : sample.text,
    app.ok ? app.value.name : app.error,
  );
}
process.stdout.write(JSON.stringify(results));
