// Reads a `.env` file as editors and shells save it.
import { parseEnv } from "node:util";
import type { Environment } from "../../service/settings.ts";

/** A private key that was pasted without quotes, from its first line to its last. */
const barePem = /^([ \t]*(?:export +)?\w+[ \t]*=[ \t]*)(-----BEGIN [^"]+?-----END [A-Z ]+-----)/gm;

/** @param bytes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
export function parseEnvFile(bytes: Uint8Array): Environment {
  const encoding = bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : "utf-8";
  const text = new TextDecoder(encoding).decode(bytes).replace(/\r\n?/g, "\n");
  return parseEnv(`${text.replace(barePem, '$1"$2"')}\n`);
}
