// `self-test: true`: proves the sandbox on this runner, without a key and without GitHub.
import { openLog } from "../log.ts";
import { openRunnerSandbox } from "./sandbox.ts";

/** @returns the exit code. */
export async function selfTest(env: NodeJS.ProcessEnv): Promise<number> {
  const opened = await openRunnerSandbox(env, openLog("info", null));
  if (!opened.ok) {
    console.error(`${opened.error.because} ${opened.error.remedy}`);
    return 1;
  }
  await opened.value.close();
  console.log("The sandbox works on this runner.");
  return 0;
}
