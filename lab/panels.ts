// Settings under `vote` that ask every panel in full, as stored runs of earlier versions do.
import { defaultConfig, type Config } from "../src/core/config/settings.ts";

export const fullVote: Config["vote"] = {
  ...defaultConfig.vote,
  unanimous: 3,
  solveLargeOnce: false,
  lead: 5,
  votesMax: 9,
  samplesMax: 12,
  proposals: 2,
  ballots: 3,
  testAuthors: 2,
  scripts: 2,
};
