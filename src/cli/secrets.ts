// Keeps secrets out of the terminal, and out of the environment that child processes inherit.
import { redact, registerSecrets } from "../engine/secrets.ts";
import type { Environment } from "../service/settings.ts";
import { secretsOf, withSecretFiles } from "./secret-files.ts";

const secretVariables = [
  "PRIVATE_KEY",
  "WEBHOOK_SECRET",
  "WEBHOOK_SECRET_PREVIOUS",
  "GITHUB_CLIENT_SECRET",
  "QUORUM_DASHBOARD_TOKEN",
  "OPENAI_API_KEY",
  "ANTHROPIC_API_KEY",
  "OTEL_EXPORTER_OTLP_HEADERS",
  "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
  "QUORUM_DATABASE_URL",
  "INPUT_MODEL-KEY",
  "INPUT_WORKFLOW-TOKEN",
  "INPUT_PRIVATE-KEY",
] as const;

const taken: Record<string, string> = {};

/** The process's variables, including the secret ones. Throws Refusal for an unusable file. */
export const environment = (): Environment => withSecretFiles({ ...taken, ...process.env });

/** Call it first: afterwards only `environment` has the secrets, and no output shows one. */
export function guardSecrets(): void {
  for (const name of secretVariables) {
    const value = process.env[name];
    if (value !== undefined) taken[name] = value;
    delete process.env[name];
  }
  registerSecrets(Object.entries(taken).flatMap(secretsOf));
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean =>
      Reflect.apply(write, stream, [typeof chunk === "string" ? redact(chunk) : chunk, ...rest]);
  }
}
