// Asks a model for step after step until the time is used. No kept answer is asked for again.
import { Refusal } from "../../../src/cli/verb.ts";
import type { Clock, Model } from "../../../src/engine/ports.ts";
import { hash } from "../../simulate/random.ts";
import { ballotOf } from "./ballot.ts";
import { elect } from "./election.ts";
import { answersTo, secondsOf, type Kept, type Measurement, type Terms } from "./kept.ts";
import { promptFor } from "./prompt.ts";
import { stepsUpTo, type Step } from "./step.ts";

/** With the waits between them about two minutes, in which a server can load its model. */
const triesMax = 8;

interface Outside {
  readonly model: Model;
  readonly clock: Clock;
  keep(answer: Kept): void;
  say(line: string): void;
}

/**
 * A step that has begun is finished, because dropping it would favour steps that end early.
 * @param limits `minutes` includes those of earlier processes.
 * @returns the measurement with the new answers. Throws Refusal when the server keeps failing.
 */
export async function measure(
  { terms, answers: earlier }: Measurement,
  limits: { readonly disks: number; readonly minutes: number },
  outside: Outside,
): Promise<Measurement> {
  const answers = [...earlier];
  const began = outside.clock.now() - 1000 * secondsOf(earlier);
  async function draw(step: Step, n: number): Promise<void> {
    const reply = await ask(step, n, terms, outside);
    const seconds = Math.max(secondsOf(answers), Math.floor((outside.clock.now() - began) / 1000));
    const answer = { disks: step.disks, step: step.number, n, seconds, ...reply };
    outside.keep(answer);
    answers.push(answer);
  }
  for (const step of stepsUpTo(limits.disks)) {
    if (answersTo(step, answers).length === 0 && secondsOf(answers) >= 60 * limits.minutes) break;
    for (;;) {
      const known = answersTo(step, answers);
      const { standing, counted } = elect(known, terms, (one) => ballotOf(one, step));
      if (standing.kind !== "open") break;
      if (known.length === 0) outside.say(`${step.disks} disks, step ${step.number}`);
      const due = Array.from({ length: standing.short }, (_, i) => counted.length + i);
      const missing = due.filter((n) => !known.some((one) => one.n === n));
      const ends = await Promise.allSettled(missing.map((n) => draw(step, n)));
      for (const end of ends) if (end.status === "rejected") throw end.reason;
    }
  }
  return { terms, answers };
}

/** A call that fails is made again, and is no answer. */
async function ask(step: Step, n: number, terms: Terms, outside: Outside) {
  const { model, clock } = outside;
  const seed = hash(`${terms.seed}:${step.disks}:${step.number}:${n}`) >>> 1;
  const draw = { model: 0, variant: 0, temperature: terms.temperature, seed };
  for (let tries = 1; ; tries += 1) {
    const sample = await model.sample(promptFor(step), draw);
    if (sample.kind === "answered") return { text: sample.text, finish: sample.finish };
    if (sample.kind === "refused") return { text: sample.text, finish: "filter" as const };
    if (sample.lasting || tries === triesMax) {
      throw new Refusal(`The model call failed: ${sample.because}. The same command resumes.`);
    }
    outside.say(`Trying again: ${sample.because}`);
    const waitMs = sample.retryAfterMs ?? 500 * 2 ** tries;
    await new Promise<void>((resolve) => clock.at(clock.now() + waitMs, resolve));
  }
}
