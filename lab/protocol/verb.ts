// `protocol`: checks two models of a run with SPIN, and replays their trails through the real code.
import {
  Misuse,
  numberOf,
  Refusal,
  textOf,
  type OptionValues,
  type Verb,
} from "../../src/cli/verb.ts";
import { checkProperty, checkProtection, checkTrails, type Row } from "./check.ts";
import { protections, type Protection } from "./protections.ts";
import { missingPrograms, openSpin, type Spin } from "./spin.ts";
import type { Trail } from "./trail.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- protocol\n" +
    'npm run quorum -- protocol --without "green CI"\n\n' +
    "It needs spin and gcc. lab/protocol/model/README.md says what is checked.",
  options: {
    without: {
      type: "string",
      value: "NAME",
      help: "only switch off this protection, and show its counter-example step by step",
    },
    seeds: {
      type: "string",
      value: "N",
      help: "number of random runs to replay; at least, and by default, 20",
    },
  },
  run,
};

async function run(values: OptionValues): Promise<number> {
  const only = protectionOf(values);
  const seeds = numberOf(values, "seeds", { min: 20, max: 100_000, whole: true }, 20);
  const missing = missingPrograms();
  if (missing.length > 0) {
    const command = `sudo apt-get install ${missing.join(" ")}`;
    throw new Refusal(`The check needs ${missing.join(" and ")}. On Debian or Ubuntu: ${command}`);
  }
  let [all, failed] = [0, 0];
  console.log(line("", "Check", "Model", "Real code"));
  for (const name of ["run", "final"] as const) {
    if (only && !protections[name].includes(only)) continue;
    const spin = openSpin(name);
    try {
      const rows = only ? [await checkProtection(spin, only)] : everything(spin, seeds);
      for await (const { name: check, passed, model, real, trail } of rows) {
        console.log(line(passed ? "ok" : "FAIL", `${name}: ${check}`, model, real));
        if ((only || !passed) && trail.length > 0) console.log(`\n${trail.join("\n")}\n`);
        all += 1;
        if (!passed) failed += 1;
      }
    } finally {
      spin.close();
    }
  }
  console.log(`${all - failed} passed, ${failed} failed.`);
  return failed === 0 ? 0 : 1;
}

async function* everything(spin: Spin, seeds: number): AsyncGenerator<Row> {
  yield await checkProperty(spin, "safety");
  yield await checkProperty(spin, "liveness");
  yield await checkTrails("witnesses", spin.witnesses());
  yield await checkTrails("random runs", randomRuns(spin, seeds));
  for (const protection of protections[spin.model]) yield await checkProtection(spin, protection);
}

function* randomRuns(spin: Spin, seeds: number): Generator<Trail> {
  for (let seed = 1; seed <= seeds; seed += 1) yield spin.random(seed);
}

const line = (mark: string, name: string, model: string, real: string): string =>
  `${mark.padEnd(4)} ${name.padEnd(46)} ${model.padEnd(28)} ${real}`.trimEnd();

function protectionOf(values: OptionValues): Protection | null {
  const name = textOf(values, "without");
  if (name === null) return null;
  const all = Object.values(protections).flat();
  const found = all.find((one) => one.name === name);
  if (found) return found;
  const known = all.map((one) => `"${one.name}"`).join(", ");
  throw new Misuse(`There is no protection "${name}". It is one of: ${known}.`);
}
