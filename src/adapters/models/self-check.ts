// Asks each model for one trivial edit, to check that it works before a run uses it.
import { no, ok, type Result } from "../../core/kernel.ts";
import { editForm, readEdits } from "../../core/patch/format.ts";
import type { Draw, Prompt } from "../../core/prompts/prompt.ts";
import { openingMessages } from "../../core/prompts/question.ts";
import { readReply, thinkingUsedUpText, type AnsweredSample } from "../../core/prompts/tools.ts";
import { openPrompts } from "../../core/text/templates.ts";
import {
  needsRaisedLimit,
  withRaisedLimit,
} from "../../engine/agents/temperature-and-reasoning.ts";
import type { Model } from "../../engine/ports.ts";
import { shortOpening } from "../../features/short-prompts/prompts.ts";
import { redactServerMessage } from "./failure-causes.ts";

const prompts = openPrompts("src/adapters/models/self-check.yaml");

const nonce = "q7m2x9k4t1zb";
const outputTokensMax = 2000;
/** Even a good model sometimes gives a malformed answer. */
const answersMax = 4;
/** A server may also refuse the address, the API and several fields, one after another. */
const triesMax = 14;
/** A per-minute rate limit is waited for: the model's queue holds the next call back. */
const waitedMsMax = 65_000;

/**
 * @param models how many are configured; they are asked in order.
 * @param onShort is told of each model that can only answer short prompts, beside one that follows
 * the format.
 * @param allowsDown a server that is down for now is only named, if another model works.
 * @returns one sentence that says what was seen, or one that says what is wrong and what to do.
 */
export async function selfCheck(
  model: Model,
  models = 1,
  stop?: AbortSignal,
  onShort?: (index: number) => void,
  allowsDown = false,
): Promise<Result<string, string>> {
  const said: string[] = [];
  const problems: string[] = [];
  let [short, down] = [0, 0];
  for (let index = 0; index < models; index += 1) {
    const checked = await checkModel(model, index, stop);
    const mayBeSmall = !checked.ok && checked.error.hasAnswered && short < models - 1;
    if (mayBeSmall && (await answersShort(model, index, stop))) {
      short += 1;
      onShort?.(index);
      said.push(`not model ${index + 1}, which can only write code with shortPrompts`);
    } else if (checked.ok) said.push(checked.value);
    else {
      const { because, hasAnswered, isDown } = checked.error;
      const problem = hasAnswered ? `${because}. ${advice}` : because;
      problems.push(models > 1 ? `model ${index + 1}: ${problem}` : problem);
      said.push(`not model ${index + 1}, for which another answers while it is down: ${because}`);
      if (isDown && allowsDown) down += 1;
    }
  }
  const isUsable = problems.length === down && short + down < models && !stop?.aborted;
  return isUsable ? ok(`follows the answer format (${said.join("; ")})`) : no(problems.join("; "));
}

async function answersShort(model: Model, index: number, stop?: AbortSignal): Promise<boolean> {
  const code = "function add(a, b) {}";
  const asked = shortOpening({ code, extension: "js", wanted: "Return the sum." }, 0);
  const draw: Draw = { model: index, variant: 0, temperature: 0.2, seed: 1 };
  const sample = await model.sample({ ...trivialPrompt(), ...asked }, draw, stop);
  return sample.kind === "answered" && sample.finish === "stop" && /a ?\+ ?b/u.test(sample.text);
}

/** A black square of 32 pixels a side, because some servers refuse smaller pictures. */
const squarePng =
  "iVBORw0KGgoAAAANSUhEUgAAACAAAAAgAQAAAABbAUdZAAAADElEQVR42mNgGNwAAACgAAGO+7G0AAAAAElFTkSuQmCC";

/** Sends one picture. @returns null when the model does not answer. */
export async function takesImages(model: Model, index: number): Promise<boolean | null> {
  const images = [{ name: "square.png", mediaType: "image/png", base64: squarePng }] as const;
  for (let tries = 1; tries <= triesMax; tries += 1) {
    const sample = await model.sample({ ...trivialPrompt(), images }, quickDraw(index));
    if (sample.kind === "answered") return !sample.imagesLeftOut;
    // After a server has refused the picture, the next call goes without it.
    if (sample.kind === "refused" || sample.retryAfterMs !== 0) break;
  }
  return null;
}

const quickDraw = (model: number): Draw => ({
  model,
  variant: 0,
  temperature: 0.2,
  seed: 1,
  effort: "low",
  isAwaited: true,
});

interface Failure {
  readonly because: string;
  /** The call worked, and its answer was not good enough. */
  readonly hasAnswered: boolean;
  /** The call failed for a reason that may pass without a person. */
  readonly isDown: boolean;
}

async function checkModel(
  model: Model,
  index: number,
  stop?: AbortSignal,
): Promise<Result<string, Failure>> {
  const first = trivialPrompt();
  let prompt = first;
  let [input, output, microUsd, answers, waitedMs] = [0, 0, 0, 0, 0];
  for (let tries = 1; ; tries += 1) {
    const sample = await model.sample(prompt, { ...quickDraw(index), seed: answers + 1 }, stop);
    input += sample.usage?.inputTokens ?? 0;
    output += sample.usage?.outputTokens ?? 0;
    microUsd += sample.usage?.microUsd ?? 0;
    const failed = sample.kind === "failed";
    const result = failed
      ? no(`the model call failed: ${sample.because}`)
      : verdictOn(sample, prompt);
    if (result.ok) return ok(`${input} + ${output} tokens, $${(microUsd / 1e6).toFixed(6)}`);
    if (failed) waitedMs += sample.lasting ? Infinity : (sample.retryAfterMs ?? Infinity);
    else answers += 1;
    if (tries === triesMax || answers === answersMax || waitedMs > waitedMsMax) {
      return no({ because: result.error, hasAnswered: !failed, isDown: failed && !sample.lasting });
    }
    if (needsRaisedLimit(first, sample)) prompt = withRaisedLimit(first);
  }
}

function verdictOn(sample: AnsweredSample, prompt: Prompt): Result<null, string> {
  if (sample.kind === "answered" && sample.thinkingCutAt !== undefined) {
    return no(`${thinkingUsedUpText(sample.thinkingCutAt)} on a small task`);
  }
  const shown = `it answered ${JSON.stringify(redactServerMessage(sample.text, "").slice(0, 160))}`;
  const reply = readReply(sample, prompt.outputTokensMax);
  if (reply.kind === "spoiled") {
    return no(
      "its answer to a small task is unusable " +
        `(${redactServerMessage(reply.cause, "")}, ${shown})`,
    );
  }
  const edits = reply.kind === "answer" ? readEdits(reply.body) : no("it gave no answer");
  if (!edits.ok || edits.value.length === 0) {
    const because = edits.ok ? "it wrote no edit" : redactServerMessage(edits.error, "");
    return no(`it does not follow the answer format (${because}; ${shown})`);
  }
  if (!edits.value.some((edit) => "text" in edit && /\badd\b/u.test(edit.text))) {
    return no(`it did not write the function that it was asked for (${shown})`);
  }
  return ok(null);
}

const advice = "Nearly every sample would be spoiled; choose another model with QUORUM_MODEL.";

function trivialPrompt(): Prompt {
  const asked = { task: prompts("task"), form: editForm };
  const task = { role: "code", round: 0, n: 0, refused: [], scripts: [] } as const;
  return {
    about: { task, unit: null, part: null, tree: new Map() },
    ...openingMessages(
      { ...asked, sections: [["issue", prompts("issue")]] },
      { nonce, variant: 0, replies: 1, tools: [], shellSeconds: 0 },
    ),
    outputTokensMax,
  };
}
