// A checkout's Python virtual environment, if it has what the last commit asks for.
import { existsSync, globSync, readFileSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { parse } from "smol-toml";
import { rootOf } from "../../../adapters/sandbox/host/find-installed-toolchains.ts";
import { no, ok, orElse } from "../../../core/kernel.ts";
import { entriesOf, field, stringsOf } from "../../../languages/manifests.ts";
import { committedFiles, type Checkout } from "../checkout.ts";
import { mismatchFinding, type InstalledFinding } from "./finding.ts";

const inputs = ["pyproject.toml", "setup.py", "requirements.txt", "uv.lock", "poetry.lock"];
const namesTestTools =
  /^(?:pyproject\.toml|setup\.(?:py|cfg)|tox\.ini|[\w-]*requirements.*\.txt)$/u;
const preinstalled = ["pip", "setuptools", "wheel"];

/** Never a committed one: a repository does not choose which folders of the host are shown. */
export function venvOf(checkout: Checkout): InstalledFinding {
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
  if (python === undefined) return no(`the Python that ${name} was made from was not found`);
  const wrong = mismatchesOf(checkout, packagesIn(folder));
  if (wrong.length > 0) return mismatchFinding(name, "requirements", wrong);
  const summary = `the Python environment ${folder}, with ${python}`;
  return ok({ language: "python", folder: name, python, summary, inputs });
}

/**
 * What pip installed into an interpreter that serves this checkout alone, as in a workflow.
 * @param python the real path of its program.
 */
export function interpreterOf(checkout: Checkout, python: string): InstalledFinding {
  const there = packagesIn(rootOf(python));
  if ([...there.keys()].every((name) => preinstalled.includes(name))) return null;
  const summary = `the packages of ${python}`;
  // Its packages may be for another step, so it must also be able to run the tests.
  const lacksRunner = !there.has("pytest") && usesPytest(checkout);
  const wrong = mismatchesOf(checkout, there, lacksRunner ? ["pytest is missing"] : []);
  if (wrong.length > 0) return mismatchFinding(python, "requirements", wrong);
  return ok({ language: "python", folder: null, python, summary, inputs });
}

const usesPytest = (checkout: Checkout): boolean =>
  committedFiles(checkout).some(
    (file) =>
      /(?:^|\/)(?:conftest\.py|pytest\.ini)$/u.test(file) ||
      (namesTestTools.test(file) && checkout.read(file)?.includes("pytest")),
  );

const mismatchesOf = (checkout: Checkout, there: Versions, more: readonly string[] = []) => [
  ...new Set([...unmetRequirements(checkout, there), ...lockMismatches(checkout, there), ...more]),
];

type Versions = ReadonlyMap<string, string>;

const normalizeName = (name: string): string => name.toLowerCase().replace(/[-_.]+/gu, "-");
const releaseOf = (version: string): string => version.replace(/(?:\.0)*(?:\+.*)?$/u, "");

const packagesIn = (cwd: string): Versions =>
  new Map(
    globSync("lib/*/site-packages/*.dist-info", { cwd }).map((path) => {
      const [name = "", version = ""] = basename(path, ".dist-info").split("-");
      return [normalizeName(name), version];
    }),
  );

/** Requirements without a marker, by presence and by exact version. Ranges are not compared. */
function unmetRequirements(checkout: Checkout, there: Versions): readonly string[] {
  const project = readToml(checkout, "pyproject.toml");
  const lines = [
    ...stringsOf(field(project, "project", "dependencies")),
    ...(checkout.read("requirements.txt")?.split(/\r?\n/u) ?? []),
    ...(field(project, "tool", "pytest") === undefined ? [] : ["pytest"]),
  ];
  const requirement = /^(\w[\w.-]*)(?:\[.*?\])?(?: *== *([\w.]+))?(?:$|[ <>=!~])/u;
  return lines.flatMap((line) => {
    const [, name, exact] = requirement.exec(line) ?? [];
    if (name === undefined || line.includes(";")) return [];
    const found = there.get(normalizeName(name));
    if (found === undefined) return [`${name} is missing`];
    return exact && releaseOf(exact) !== releaseOf(found)
      ? [`${name} is ${found}, not ${exact}`]
      : [];
  });
}

/** A lockfile also lists packages for other platforms, so only installed ones are compared. */
function lockMismatches(checkout: Checkout, there: Versions): readonly string[] {
  const lock = readToml(checkout, "uv.lock") ?? readToml(checkout, "poetry.lock");
  const locked = entriesOf(field(lock, "package")).map(([, one]) => one);
  return [...there].flatMap(([name, found]) => {
    const wanted = locked
      .filter((one) => normalizeName(String(field(one, "name"))) === name)
      .flatMap((one) => stringsOf(field(one, "version")));
    const fits = wanted.length === 0 || wanted.map(releaseOf).includes(releaseOf(found));
    return fits ? [] : [`${name} is ${found}, not ${wanted.join(" or ")}`];
  });
}

function readToml(checkout: Checkout, file: string): unknown {
  const text = checkout.read(file);
  // The tool that owns the file reports what is wrong with it.
  return orElse(() => (text === null ? null : parse(text)), null);
}
