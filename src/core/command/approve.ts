// `/quorum approve`: lets a run go ahead that shows its brief, or a bar that its work misses.
import { alone, type Command } from "./command.ts";

export const approve: Command = {
  verb: "approve",
  usage: "approve",
  needs: "write",
  help: "Approves the brief that is shown, or lets a number pass that the finished work misses.",
  effect: (args, by, at) => alone(args, { kind: "tell", event: { kind: "approved", at, by } }),
};
