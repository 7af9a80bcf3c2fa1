// The golden stories of pull requests that CI or reviewers find fault with.
import { unit } from "../../lab/simulate/plans.ts";
import type { Check } from "../../src/core/ci/ci-passed-or-failed.ts";
import { planOf } from "../core/run/facts.ts";
import { stage } from "../engine/stage.ts";

const job = { name: "test", app: "github-actions", suite: 1, url: null, summary: "" };

const by = { id: 1, login: "ann" };
const remark = { key: "review 9", by: by.login, text: "Why?" };

async function review() {
  const one = stage({
    plan: planOf(unit("u1")),
    repository: (inner) => ({
      ...inner,
      async pull(number) {
        const reviews = [{ id: 9, by, approves: false, body: remark.text }];
        return { ...(await inner.pull(number)), reviews };
      },
      remarks: {
        read: async () => ({ remarks: [remark], mayLag: false }),
        reply: async () => {},
      },
    }),
  });
  while (!one.journal.all().length || !one.run().remarks) await one.play(1000);
  const asked = { at: one.time.now(), by, key: "comment:1", text: "Say it twice." };
  void one.engine().tell(one.started.run, { kind: "fixRequested", ...asked });
  await one.play();
  return one;
}

export const mended = {
  acknowledged: review,
  async screened() {
    const talk = { ...remark, text: "Bob, why?", mayBeTalk: true } as const;
    const reviews = [{ id: 9, by, approves: false, body: talk.text }];
    const one = stage({
      plan: planOf(unit("u1")),
      config: { approval: "always" },
      agents: (agents) => ({ ...agents, interpret: async () => ({ ok: true, value: {} }) }),
      repository: (inner) => ({
        ...inner,
        pull: async (number) => ({ ...(await inner.pull(number)), reviews }),
        remarks: { read: async () => ({ remarks: [talk], mayLag: false }), reply: async () => {} },
      }),
    });
    const text = { title: "Words", body: "All are right.", updatedAt: one.time.now() };
    for (const event of [
      { kind: "issueEdited", ...text, trusted: true, isByStarter: true },
      { kind: "approved", by },
    ] as const) {
      await one.play(60_000);
      void one.engine().tell(one.started.run, { ...event, at: one.time.now() });
    }
    await one.play();
    return one;
  },
  async retitled() {
    let title = "Do it";
    const check = (): Check => ({
      ...job,
      status: "completed",
      conclusion: title.includes("#") ? "success" : "failure",
      summary: "The PR title must name its issue.",
    });
    const reviews = [{ id: 9, by, approves: true, body: "A fine change.", version: "a1" }];
    const one = stage({
      plan: planOf(unit("u1")),
      repository: (inner) => ({
        ...inner,
        checks: async (head) => (head === one.started.base.head ? [] : [check()]),
        pull: async (number) => ({ ...(await inner.pull(number)), reviews }),
        remarks: { read: async () => ({ remarks: [], mayLag: false }), reply: async () => {} },
        wording: {
          read: async () => ({ title, body: "", isOwnTitle: true }),
          async change(_, wording) {
            title = wording.title ?? title;
          },
        },
      }),
    });
    await one.play();
    return one;
  },
  async flaky() {
    let attempt = 1;
    const check = (): Check => {
      const conclusion = attempt === 1 ? "failure" : "success";
      return { ...job, job: attempt, status: "completed", conclusion };
    };
    const one = stage({
      plan: planOf(unit("u1")),
      repository: (inner) => ({
        ...inner,
        checks: async (head) => (head === one.started.base.head ? [] : [check()]),
        jobs: {
          log: async () => "not ok 1",
          workflowRuns: async () => [{ id: 7, suite: 1, attempt, isOver: true }],
          mayRerun: async () => true,
          rerun: async () => (attempt += 1) > 0,
        },
      }),
    });
    await one.play();
    return one;
  },
};
