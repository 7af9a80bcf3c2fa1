// The command line called in the test's process, which has loaded and compiled it already.
import { vi } from "vitest";
import { obey } from "../../src/cli.ts";
import { openTerminal } from "../../src/cli/terminal.ts";
import { bare, type Ended } from "./quorum.ts";

function setEnvironment(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
}

/**
 * Runs `quorum ARGS` to its end. It takes over the console and the variables, so calls must not
 * overlap. Not for `start`, which changes V8's flags, nor for tests of signals or redaction.
 */
export async function inProcess(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Ended> {
  const [own, terminal, said] = [{ ...process.env }, openTerminal(args), { out: "", err: "" }];
  const spies = [
    vi.spyOn(console, "log").mockImplementation((line = "") => void (said.out += `${line}\n`)),
    vi.spyOn(console, "error").mockImplementation((line = "") => void (said.err += `${line}\n`)),
  ];
  setEnvironment({ ...bare, ...env });
  try {
    const code = await obey(args, terminal).catch((error) => terminal.unexpected(error));
    return { code, ...said };
  } finally {
    setEnvironment(own);
    for (const spy of spies) spy.mockRestore();
  }
}
