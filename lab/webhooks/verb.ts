// `webhooks`: how fast signed deliveries are acknowledged beside a run that votes.
import { numberOf, type Verb } from "../../src/cli/verb.ts";
import { print } from "../print.ts";
import { measureAcks } from "./acks.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- webhooks [--seconds 30] [--rate 200] [--votes 1000] [--json]\n\n" +
    "disk*: one write and fsync in the same folder at the same time; p99ToDisk is the ratio.\n" +
    "floor*: the same deliveries afterwards, to a server that only appends and syncs.\n" +
    "lostAfterKill: acknowledged deliveries that the inbox lacks after kill -9.",
  options: {
    seconds: { type: "string", value: "S", help: "how long deliveries are sent; 30" },
    rate: {
      type: "string",
      value: "N",
      help: "deliveries a second, sent by a process of its own over HTTP; 200",
    },
    votes: {
      type: "string",
      value: "N",
      help: "votes a second of the run beside them, from a simulated model, or 0; 1000",
    },
    json: { type: "boolean", help: "print the result as JSON" },
  },
  async run(values) {
    const report = await measureAcks({
      seconds: numberOf(values, "seconds", { min: 0.1, max: 300 }, 30),
      rate: numberOf(values, "rate", { min: 1, max: 5000 }, 200),
      votes: numberOf(values, "votes", { min: 0, max: 20_000 }, 1000),
    });
    print(report, values["json"] === true);
    const { deliveries, acknowledged, lost, lostAfterKill } = report;
    return acknowledged === deliveries && lost + lostAfterKill === 0 ? 0 : 1;
  },
};
