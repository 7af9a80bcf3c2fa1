// The benchmark's other processes, whose work must not hold up the event loop that is measured.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { z } from "zod";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";
import { acksShape, type Ack, type Order } from "./deliver.ts";

function start(script: string, ...args: readonly string[]) {
  return spawn(process.execPath, [packageFile(script), ...args], {
    stdio: ["pipe", "pipe", "inherit"],
  });
}

async function resultOf<T>(output: Promise<string>, shape: z.ZodType<T>): Promise<T> {
  const said = await output;
  if (said === "") throw new Refusal("A process of the benchmark ended too early.");
  return shape.parse(JSON.parse(said));
}

export const send = (order: Order): Promise<readonly Ack[]> =>
  resultOf(text(start("lab/webhooks/deliver.ts", JSON.stringify(order)).stdout), acksShape);

/** Sends while another process times the disk that holds the folder, in milliseconds. */
export async function sendAndProbe(order: Order, folder: string) {
  const probe = start("lab/webhooks/probe.ts", join(folder, "probe"));
  const probed = text(probe.stdout);
  const acks = await send(order).finally(() => probe.stdin.end());
  return { acks, syncsMs: await resultOf(probed, z.array(z.number())) };
}

/** @param kind `floor` only appends and syncs; `inbox` is the App's endpoint and inbox. */
export async function openReceiver(kind: "floor" | "inbox", file: string, secret: string) {
  const child = start("lab/webhooks/receiver.ts", kind, file, secret);
  const ended = once(child, "close");
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const first = await lines.next();
  if (first.done) throw new Refusal("A process of the benchmark ended too early.");
  return {
    url: first.value + webhookPath,
    /** Resolves when the inbox has stored so many more deliveries, or the process has ended. */
    async stored(count: number): Promise<void> {
      for (let left = count; left > 0; left -= 1) await lines.next();
    },
    async kill(): Promise<void> {
      child.kill("SIGKILL");
      await ended;
    },
  };
}
