// Checks the settings on a pull request that changes them, so that a mistake is seen before a run.
import { z } from "zod";
import {
  presetsFolder,
  resolveSettings,
  sharedRepository,
} from "../../../core/config/account-presets.ts";
import { mayBeMisplaced, misplacedNotes, settingsPaths } from "../../../core/config/file.ts";
import { settingsReport } from "../../../core/report/settings.ts";
import { isOwnBranch, type RepositoryRef } from "../../../core/run/names.ts";
import { passingError } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { settingsCheck, type OwnChecks } from "../repository/ci-and-own-checks.ts";
import { readSharedFiles, readSmallFiles } from "../repository/tree.ts";
import type { OpenPullHead } from "../webhook/payload.ts";
import type { ReplyLimit } from "./reply.ts";

interface Parts {
  readonly replyLimit: ReplyLimit;
  api(ref: RepositoryRef): Api;
  repository(ref: RepositoryRef): OwnChecks;
}

/** Anybody can open a pull request, and each file costs requests. */
const filesMax = 10;

/**
 * Posts one check on the head. The file is only parsed; runs never use it before it is merged.
 * Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log.
 */
export async function checkSettings(parts: Parts, pull: OpenPullHead, number: number) {
  if (isOwnBranch(pull.branch ?? "")) return "settings are protected";
  const api = parts.api(pull.repository);
  const isShared = pull.repository.name === sharedRepository;
  const all = await listChangedFiles(api, number);
  const changed = all.filter(
    ({ filename: path }) =>
      settingsPaths.some((one) => one === path) || (isShared && isPreset(path)),
  );
  // Only the usual mistakes are looked for here, because each file costs requests.
  const suspect = all.find(
    ({ filename: path, status }) =>
      status !== "removed" && mayBeMisplaced(path) && /^(?:\.?github\/)?[^/]+$/iu.test(path),
  );
  if (changed.length === 0 && suspect === undefined) return "settings unchanged";
  const isFork = pull.branch === null;
  if (
    isFork &&
    (await parts.replyLimit(pull.repository, number, pull.head, "", "check")) === null
  ) {
    return "limit of settings checks reached";
  }
  const atHead = (paths: readonly string[]) =>
    readSmallFiles(api, paths, { phase: "read", parameters: { ref: pull.head } });
  // Anybody could name a private preset in a fork, and read in the check what it holds.
  const others = isFork ? undefined : (paths: readonly string[]) => readSharedFiles(api, paths);
  const shared = isShared ? atHead : others;
  const results = [];
  for (const stem of [...new Set(changed.map(stemOf))].slice(0, filesMax)) {
    const paths = [`${stem}.yml`, `${stem}.yaml`];
    const files = await atHead(paths);
    const listed = changed.filter((one) => stemOf(one) === stem && one.status !== "removed");
    if (listed.some(({ filename }) => !files.has(filename))) {
      throw passingError(`GitHub does not show the settings of #${number} yet`);
    }
    results.push(await resolveSettings(files, shared, paths));
  }
  const notes = suspect
    ? misplacedNotes(
        new Map([...(await atHead(settingsPaths)), ...(await atHead([suspect.filename]))]),
      )
    : [];
  if (results.length === 0 && notes.length === 0) return "settings unchanged";
  const report = settingsReport(results, notes, shared === undefined);
  const check = { ...settingsCheck, head: pull.head, status: "completed", ...report } as const;
  await parts.repository(pull.repository).checkOnce(check);
  return `settings checked: ${report.conclusion}`;
}

const changedFile = z.object({ filename: z.string(), status: z.string() });
type ChangedFile = z.output<typeof changedFile>;

const stemOf = ({ filename }: ChangedFile): string => filename.replace(/\.ya?ml$/, "");

const isPreset = (path: string): boolean =>
  path.replace(/\/[^/]+\.ya?ml$/, "") === presetsFolder && path !== presetsFolder;

const listChangedFiles = (api: Api, number: number): Promise<readonly ChangedFile[]> =>
  api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/files",
    doing: `listing the files of pull request #${number}`,
    parameters: { pull_number: number },
    shape: z.array(changedFile),
  });
