// Chance without a state: markers of prompts, made from the run's seed.
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";

const letters = "abcdefghijklmnopqrstuvwxyz0123456789";
const nonceLength = 12;

/**
 * The marker of one question: 12 characters of [a-z0-9] (62 bits) that nobody can know without the
 * run's seed; the same again in every replay.
 */
export function nonceOf(seed: string, key: string): string {
  const bytes = sha256(utf8ToBytes(`nonce\u0000${seed}\u0000${key}`));
  let nonce = "";
  for (const byte of bytes.subarray(0, nonceLength)) nonce += letters[byte % letters.length] ?? "";
  return nonce;
}
