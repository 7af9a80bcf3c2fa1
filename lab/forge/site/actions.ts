// The pages of workflow runs, secrets and the Actions setting.
import { markup } from "../../../src/adapters/dashboard/html.ts";
import type { Job } from "../actions/attempt.ts";
import type { Runner } from "../actions/runner.ts";
import { nameOf } from "../actions/triggers.ts";
import { notFound, Refusal, unprocessable } from "../refusal.ts";
import type { Pages, View, Visit } from "./page.ts";
import { area, form, line, link, list, plain } from "./parts.ts";

const secretsPath = "/settings/secrets/actions/new";

const titleOf = (job: Job): string =>
  `${job.workflow.name} #${job.number}${job.attempt > 1 ? `, attempt ${job.attempt}` : ""}`;

function runnerOf({ runner }: Visit): Runner {
  if (!runner) throw new Refusal(404, "This forge runs no workflows.");
  return runner;
}

function jobOf(visit: Visit): Job {
  const job = runnerOf(visit).jobs.findLast((one) => one.id === visit.number);
  if (job === undefined) throw notFound();
  return job;
}

function runs(visit: Visit): View {
  const { home } = visit;
  const rows = runnerOf(visit)
    .jobs.toReversed()
    .map((job) => {
      const page = link(`${home}/actions/runs/${job.id}`, titleOf(job));
      return markup`${page} (${nameOf(job.event)}): ${job.state}`;
    });
  const body = markup`${list(rows)}\n${form(`${home}/actions`, "Run workflow")}`;
  return { title: "Workflow runs", body };
}

function run(visit: Visit): View {
  const { repository, number, home, forge } = visit;
  const suite = [...repository.suites.values()].find((one) => one.workflow?.id === number);
  if (suite?.workflow && !runnerOf(visit).jobs.some((one) => one.id === number)) {
    const { name, heldFor } = suite.workflow;
    const logs = [...repository.runs.values()]
      .filter((one) => one.suite === suite)
      .map(
        (one) => markup`<h2>${one.name}</h2>${plain(one.log ?? one.output.text ?? "", forge.url)}`,
      );
    const approve = form(`${home}/pull/${heldFor}/approve`, "Approve workflows to run");
    const body = markup`<p>${suite.conclusion ?? suite.status}</p>${heldFor ? approve : logs}`;
    return { title: name, body };
  }
  const job = jobOf(visit);
  const at = `${home}/actions/runs/${job.id}`;
  const isOver = job.state !== "queued" && job.state !== "running";
  const body = markup`<p>${nameOf(job.event)}: ${job.state}</p>
${isOver ? form(`${at}/rerun`, "Re-run job") : form(`${at}/cancel`, "Cancel workflow")}
${job.summary === "" ? [] : visit.render(job.summary)}
${plain(job.log.join("\n"), forge.url)}`;
  return { title: titleOf(job), body };
}

function settings({ repository, home }: Visit): View {
  const [state, button] = repository.actionsMayOpenPulls ? ["on", "off"] : ["off", "on"];
  const field = markup`<input type="hidden" name="allow" value="${button}">`;
  const body = markup`<p>Allow GitHub Actions to create and approve pull requests: ${state}</p>
${form(`${home}/settings/actions`, `Turn ${button}`, field)}`;
  return { title: "Actions settings", body };
}

export const actionsPages: Pages = {
  views: {
    "/actions": runs,
    "/actions/runs/N": run,
    "/settings/actions": settings,
    [secretsPath]: (visit) => ({
      title: "Secrets",
      body: markup`${list(
        runnerOf(visit)
          .secretNames(visit.name)
          .map((one) => markup`${one}`),
      )}
${form(visit.home + secretsPath, "Add secret", line("name", "Name"), area("value", "Secret"))}`,
    }),
  },
  forms: {
    "/actions"(visit) {
      runnerOf(visit).fire(visit.name, "workflow_dispatch");
      return "/actions";
    },
    "/actions/runs/N/cancel"(visit) {
      jobOf(visit).cancel();
      return `/actions/runs/${visit.number}`;
    },
    "/actions/runs/N/rerun"(visit) {
      runnerOf(visit).rerun(jobOf(visit));
      return `/actions/runs/${visit.number}`;
    },
    async "/settings/actions"({ forge, name, field }) {
      await forge.admin.allowActionsPulls(name, field("allow") === "on");
      return "/settings/actions";
    },
    [secretsPath](visit) {
      const { name, field } = visit;
      // Source: GitHub docs, "Secrets reference".
      if (!/^(?!GITHUB_)[a-z_]\w*$/i.test(field("name"))) {
        throw unprocessable(
          "A secret's name has only letters, digits and underscores, " +
            "and does not start with a digit or GITHUB_.",
        );
      }
      runnerOf(visit).setSecret(name, field("name"), field("value"));
      return secretsPath;
    },
  },
};
