// Keeps secrets from the model server: it gets stand-ins, which are undone in its answer. A file
// with a token in it, even a fake one in a test, can therefore be edited and stays intact.
import { createHash } from "node:crypto";
import type { Image, Prompt } from "../../core/prompts/prompt.ts";
import { secretCharsMin } from "../../core/text/redact.ts";
import { mapSecrets } from "../../engine/secrets.ts";

interface Disguised {
  readonly prompt: Prompt;
  /** Puts back what the prompt held, also where an answer copies only a part of a stand-in. */
  readonly restore: (answer: string) => string;
}

export function disguiseSecrets(prompt: Prompt): Disguised {
  const originals = new Map<string, string>();
  const disguise = (secret: string): string => {
    const standIn = standInFor(secret);
    for (let at = 0; at + secretCharsMin <= secret.length; at += 1) {
      originals.set(partOf(standIn, at), partOf(secret, at));
    }
    return standIn;
  };
  const hide = (text: string, holder: object): string => mapSecrets(text, disguise, holder);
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
  // Each step of a conversation has a new prompt, but the same oldest turn.
  const conversation = prompt.turns?.[0] ?? prompt;
  return {
    prompt: {
      ...prompt,
      system: hide(prompt.system, conversation),
      user: hide(prompt.user, conversation),
      ...(turns && { turns }),
    },
    restore(answer) {
      if (originals.size === 0) return answer;
      const chars = answer.split("");
      for (let at = 0; at < answer.length; at += 1) {
        const original = originals.get(partOf(answer, at)) ?? "";
        for (let i = 0; i < original.length; i += 1) chars[at + i] = original.charAt(i);
      }
      return chars.join("");
    },
  };
}

const partOf = (text: string, at: number): string => text.slice(at, at + secretCharsMin);

const hex = "0123456789abcdef";
const alphanumeric = `${hex}ghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ`;

/**
 * The same length and punctuation, so code about such tokens can still be written, and the same
 * in every prompt.
 */
function standInFor(secret: string): string {
  const alphabet = /^[0-9a-f-]+$/.test(secret) ? hex : alphanumeric;
  const bytes = createHash("shake256", { outputLength: secret.length }).update(secret).digest();
  return secret.replace(/[A-Za-z0-9]/g, (_, at: number) =>
    alphabet.charAt(bytes.readUInt8(at) % alphabet.length),
  );
}
