// What features say in a run's headline. In each list, the first row that has words is shown.
import { finalProgress } from "../../core/final-pull-request/report.ts";
import type { Ask } from "../../core/report/parts.ts";
import type { Run } from "../../core/run/state.ts";
import { backlogProgress } from "../backlog/report.ts";
import { measuringActivity, waiverAsk } from "../measurements/report.ts";
import { projectAsk } from "../new-project/report.ts";
import { closingExcuseAsk } from "../red-ci/report.ts";
import { readingActivity } from "../specification/report.ts";

type Rows<Words> = readonly ((run: Run) => Words | null)[];

/** What the run is doing before it has a plan, or before its final pull request. Not escaped. */
export const activities: Rows<string> = [readingActivity, measuringActivity];

/** These take the place of "2 of 5 units merged". */
export const progressCounts: Rows<string> = [backlogProgress, finalProgress];

/** These take the place of what the run's phase usually asks of a person. */
export const featureAsks: Rows<Ask> = [projectAsk, waiverAsk, closingExcuseAsk];
