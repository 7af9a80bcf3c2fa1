// Keeps secrets from the model server: it gets stand-ins, which are undone in its answer. A file
// with a token in it, even a fake one in a test, can therefore be edited and stays intact.
import { createHash } from "node:crypto";
import type { Image, Prompt } from "../../core/prompts/prompt.ts";
import { replaceSpans, type Span } from "../../core/text/redact.ts";
import { secretCharsMin } from "../../core/text/secret-patterns.ts";
import { locateSecrets } from "../../engine/secrets.ts";

interface Disguised {
  readonly prompt: Prompt;
  /** Puts back what the prompt held, also where an answer copies only a part of a stand-in. */
  readonly restore: (answer: string) => string;
}

/** Each of them takes one more pass over every later text. */
const passwordsMax = 100;

export function disguiseSecrets(prompt: Prompt): Disguised {
  const originals = new Map<string, string>();
  const passwords = new Map<string, string>();
  const disguise = (secret: string, { isPlaced }: Span): string => {
    const standIn = standInFor(secret);
    for (let at = 0; at + secretCharsMin <= secret.length; at += 1) {
      originals.set(partOf(standIn, at), partOf(secret, at));
    }
    if (isPlaced && passwords.size < passwordsMax) passwords.set(secret, standIn);
    return standIn;
  };
  const hide = (text: string, holder: object): string => {
    let hidden = replaceSpans(text, locateSecrets(text, holder), disguise);
    // An earlier answer may have moved a password to where no pattern finds it.
    for (const [secret, standIn] of passwords) hidden = hidden.replaceAll(secret, () => standIn);
    return hidden;
  };
  // Each step of a conversation has a new prompt, but the same oldest turn.
  const conversation = prompt.turns?.[0] ?? prompt;
  // The texts go in their order, so that a later one never changes what a server has cached.
  const [system, user] = [hide(prompt.system, conversation), hide(prompt.user, conversation)];
  const hideName = (image: Image): Image => ({ ...image, name: hide(image.name, image) });
  const turns = prompt.turns?.map((turn) => ({
    ...turn,
    reply: hide(turn.reply, turn),
    feedback: hide(turn.feedback, turn),
    ...(turn.images && { images: turn.images.map(hideName) }),
    ...(turn.calls && {
      calls: turn.calls.map((one) => ({
        ...one,
        arguments: hide(one.arguments, one),
        result: hide(one.result, one),
      })),
    }),
  }));
  return {
    prompt: { ...prompt, system, user, ...(turns && { turns }) },
    restore: (answer) => (originals.size === 0 ? answer : restore(answer, originals)),
  };
}

/**
 * In any place, because a stand-in that stayed would be committed as if it were the real value.
 * @param originals parts of secrets, by the same parts of their stand-ins.
 */
function restore(answer: string, originals: ReadonlyMap<string, string>): string {
  const chars = answer.split("");
  for (let at = 0; at < answer.length; at += 1) {
    const original = originals.get(partOf(answer, at)) ?? "";
    for (let i = 0; i < original.length; i += 1) chars[at + i] = original.charAt(i);
  }
  return chars.join("");
}

const partOf = (text: string, at: number): string => text.slice(at, at + secretCharsMin);

const hex = "0123456789abcdef";
const capitals = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const alphanumeric = `${hex}ghijklmnopqrstuvwxyz${capitals.slice(10)}`;

/**
 * The same length and punctuation, so code about such tokens can still be written, and the same
 * in every prompt.
 */
function standInFor(secret: string): string {
  const alphabet = /^[0-9a-f-]+$/.test(secret)
    ? hex
    : /[a-z]/.test(secret)
      ? alphanumeric
      : capitals;
  const bytes = createHash("shake256", { outputLength: secret.length }).update(secret).digest();
  return secret.replace(/[A-Za-z0-9]/g, (_, at: number) =>
    alphabet.charAt(bytes.readUInt8(at) % alphabet.length),
  );
}
