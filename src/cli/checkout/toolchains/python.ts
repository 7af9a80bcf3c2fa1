// A checkout's Python virtual environment.
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import type { Venv } from "../../../sandbox/venv.ts";
import { Refusal } from "../../verb.ts";
import type { Checkout } from "../checkout.ts";
import type { Toolchain } from "./toolchain.ts";

export const python: Toolchain = (checkout) => {
  const venv = venvOf(checkout);
  return venv && { options: { venv }, summary: `the Python environment ${venv.folder}, as it is` };
};

/** Never a committed one: a repository does not choose which folders of the host are shown. */
function venvOf(checkout: Checkout): Venv | null {
  const name = [".venv", "venv", "env"].find(
    (one) =>
      existsSync(join(checkout.path, one, "pyvenv.cfg")) &&
      [one, `${one}/pyvenv.cfg`].every((file) => checkout.read(file) === null),
  );
  if (name === undefined) return null;
  const folder = join(checkout.path, name);
  const home = /^home *= *(\/.*)$/mu.exec(readFileSync(join(folder, "pyvenv.cfg"), "utf8"))?.[1];
  const python = [join(folder, "bin/python"), ...(home ? [join(home, "python3")] : [])]
    .flatMap((path) => (existsSync(path) ? [realpathSync(path)] : []))
    .find((path) => /\/bin\/python[\w.]*$/u.test(path) && !path.startsWith(`${folder}/`));
  if (python !== undefined) return { folder, python };
  throw new Refusal(
    `The Python that ${folder} was made from is not found. Recreate the environment with ` +
      `\`python3 -m venv --clear ${name}\` and install into it. Nothing was started.`,
  );
}
