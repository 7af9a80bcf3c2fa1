// What an issue refers to reaches real agents, in the App and in the Action, on the forge.
import { describe, expect, it, onTestFinished } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { openPrompts } from "../../src/core/text/templates.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { imageLabel } from "../../src/features/linked-material/model/material.ts";
import { otherRepository } from "../../src/features/linked-material/model/references.ts";
import { materialNotes } from "../../src/features/linked-material/report.ts";
import { jobStage, schedule } from "../adapters/github/action/stage.ts";
import { realAgents } from "../engine/real.ts";
import { png } from "../features/linked-material/pictures.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { fruit } from "./planning.ts";
import { fix, quick, request, rounding, scripted } from "./scripted.ts";
import { name, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

const simulated = simulatedAgents({ plan: twoUnits });
const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
const shot = png(3);

/** Real agents, whose model proposes the brief and approves it. */
function planner(brief = fruit("apples"), { isBlind = false } = {}) {
  const prompts: Prompt[] = [];
  const model: Model = {
    costMax: () => 0,
    async sample(prompt) {
      prompts.push(prompt);
      const text = `ANSWER\n${prompt.about.task.role === "brief" ? brief : "approve: A"}`;
      const unseen = isBlind && prompt.images && ({ imagesLeftOut: true } as const);
      return { kind: "answered", text, finish: "stop", usage, ...unseen };
    },
  };
  const agents: Agents = { ...simulated, sample: (...all) => realAgents.sample(...all) };
  return { prompts, model, agents };
}

async function app(scene: Scene = {}, { prompts, ...planning } = planner()) {
  onTestFinished(tearDown);
  const s = await virtualStage({ ...planning, ...scene });
  const { admin } = s.forge;
  return {
    ...s,
    admin,
    prompts,
    home: `${s.forge.url}/${name}`,
    /** Labels a new issue by eve, who may only read. */
    async plan(body: string) {
      const issue = await admin.createIssue(name, "eve", { title: "We need apples", body });
      await admin.labelIssue(name, "ann", issue, "quorum");
      await s.pass(minute);
      const status = (await s.status(issue))?.body ?? "";
      const run = s.run(issue);
      expect(run.phase.kind).toBe("approval");
      for (const text of ["`/quorum approve`", ...materialNotes(run)])
        expect(status).toContain(text);
      return {
        issue,
        run,
        status,
        unread: run.started.material?.unread,
        user: prompts[0]?.user ?? "",
      };
    },
  };
}

const imagesOf = (prompt: Prompt | undefined) => prompt?.images?.map(({ base64 }) => base64);

const leftOut = (what: RegExp | string, because: RegExp | string) => ({
  name: expect.stringMatching(what),
  because: expect.stringMatching(because),
});

describe("attachments", () => {
  it("reach the planners, are cleaned and redacted, and count as the issue's words", async () => {
    const s = await app({}, planner(fruit("quinces")));
    const token = `ghp_${"a1B2".repeat(9)}`;
    const log = Buffer.from(`\x1b[31mno quinces\x1b[0m\0 with ${token}\r\n`);
    const image = await s.admin.attach(name, "shot.png", shot);
    const file = await s.admin.attach(name, "build.log", log);
    const body = `<img src="${image}">\n\n[build.log](${file}) ${image}`;
    const { user, status, run, unread } = await s.plan(body);
    expect(user).toContain("no quinces with ghp_[redacted]");
    expect(user).toMatch(new RegExp(`^${image} .*${imageLabel(0)}`, "mu"));
    expect(user).toContain(openPrompts("src/engine/agents/brief.yaml")("imageQuotes"));
    expect(s.prompts.map(({ about }) => about.task.role)).toEqual(
      expect.arrayContaining(["brief", "approval"]),
    );
    for (const prompt of s.prompts) expect(imagesOf(prompt)).toEqual([shot.toString("base64")]);
    expect(status).toMatch(/assets.*build\.log[^]*“quinces”/u);
    expect([unread, run.features.linkedMaterial?.unseenImages]).toEqual([[], undefined]);
    expect(JSON.stringify(s.events)).not.toContain(shot.toString("base64"));
    expect(JSON.stringify(s.events)).not.toContain(token);
  });

  it("of a private repository: signed images are read, and files are named", async () => {
    const s = await app({ isPrivate: true });
    const image = await s.admin.attach(name, "shot.png", shot);
    const other = await s.admin.attach(name, "other.png", png(4));
    const file = await s.admin.attach(name, "build.log", Buffer.from("failed"));
    const first = await s.admin.createIssue(name, "ann", { title: "First", body: "Hm." });
    await s.admin.comment(name, "ann", first, `![](${other})`);
    const { unread } = await s.plan(`![](${image}) ${file} #${first}`);
    expect(imagesOf(s.prompts[0])).toEqual([shot, png(4)].map((one) => one.toString("base64")));
    expect(unread).toEqual([leftOut("build.log", phrases.withheldAttachment)]);
  });

  it("are named where the model takes no images", async () => {
    const s = await app({}, planner(undefined, { isBlind: true }));
    const { status, run } = await s.plan(await s.admin.attach(name, "shot.png", shot));
    expect(run.features.linkedMaterial?.unseenImages).toEqual({
      models: [expect.any(String)],
      lost: [],
    });
    expect(status).toMatch(/\n- .*assets/u);
    expect(materialNotes(run)).toHaveLength(1);
  });

  it("keep to the limits, and the plan says what that left out", async () => {
    const s = await app();
    const long = `START\n${"a line\n".repeat(100_000)}END\n`;
    const addresses = [
      await s.admin.attach(name, "long.log", Buffer.from(long)),
      await s.admin.attach(name, "huge.log", Buffer.alloc(10_000_001, "a")),
    ];
    for (let n = 1; n <= 19; n += 1) addresses.push(await s.admin.attach(name, "a.png", png(n)));
    const { user, status, issue } = await s.plan(addresses.join("\n"));
    expect(user).toMatch(/START\n[^[]*\n\[.+\]\n[^[]*END\n/u);
    expect(s.prompts[0]?.images).toHaveLength(8);
    expect(JSON.stringify(s.run(issue).started.material).length).toBeLessThan(36_000);
    expect(status).toMatch(/huge\.log.* 10 MB/u);
    expect(status).toMatch(new RegExp(`long\\.log.* ${long.length} `, "u"));
    expect(status.match(/ 8 images/gu)).toHaveLength(10);
    expect(status.match(/ 20 references/gu)).toHaveLength(1);
  });

  it("are asked for nowhere but at GitHub, and a download that fails holds no run up", async () => {
    const asked: string[] = [];
    const wrap: Scene["wrap"] = (fetcher) => async (input, init) => {
      const url = new URL(input instanceof Request ? input.url : input);
      if (url.hostname !== "127.0.0.1") {
        asked.push(url.href);
        return new Response("elsewhere");
      }
      if (url.pathname.endsWith("/away.log")) return Response.redirect("https://example.com/a");
      if (url.pathname.endsWith("/down.log")) return new Response("", { status: 503 });
      if (!url.pathname.endsWith("/sso.log")) return await fetcher(input, init);
      return new Response("<h1>Sign in</h1>", { headers: { "content-type": "text/html" } });
    };
    const s = await app({ wrap });
    const files = ["away", "down", "sso"].map((one) => `${s.home}/files/1/${one}.log`);
    const { unread } = await s.plan(`![](https://example.com/a.png) ${files.join(" ")}`);
    expect(asked).toEqual([]);
    expect(unread).toEqual([
      leftOut("a.png", phrases.foreignAddress),
      leftOut("away", phrases.withheldAttachment),
      leftOut("down", "503"),
      leftOut("sso", phrases.withheldAttachment),
    ]);
  });
});

it("the authors of code get the material too", async () => {
  onTestFinished(tearDown);
  const unit = "lines: 2\nfiles: round.js\ntests: none";
  const files = { "round.js": rounding, ".github/quorum.yml": quick };
  const s = await scripted({ unit, code: fix("round.js") }, { files });
  const image = await s.forge.admin.attach(name, "shot.png", shot);
  const log = await s.forge.admin.attach(name, "a.log", Buffer.from("ATTACHED"));
  await s.labelled("quorum:auto", `${request} ${image} ${log}`);
  await until("code is asked for", () => s.shown("code") !== "[]");
  expect(s.shown("code")).toContain("ATTACHED");
  expect(s.shown("code")).toContain(shot.toString("base64"));
});

it("a permalink shows its lines at the commit or on the branch that it names", async () => {
  const s = await app({ files: { "src/a.js": "one\ntwo\nthree\nfour\n" } });
  const old = (await s.head("main")) ?? "";
  const push = (branch: string, text: string) =>
    s.admin.pushCommit(name, "ann", { branch, message: "Move" }, { "src/a.js": text });
  await push("fix/lines", "on the branch\n");
  await push("main", "zero\n");
  const links = [
    `${old}/src/a.js#L2C1-L3C4`,
    `${old.slice(0, 7)}/src/a.js#L4`,
    "fix/lines/src/a.js",
    "main/src/a.js#L9",
    "main/gone.js#L1",
  ];
  const { user, unread } = await s.plan(links.map((one) => `${s.home}/blob/${one}`).join("\n"));
  expect(user).toMatch(/\[.* 2-3 .*src\/a\.js .*\b[\da-f]{12}\b.*\]\ntwo\nthree\n\n/u);
  expect(user).toMatch(/\[.* 4 .*src\/a\.js .*\b[\da-f]{7}\b.*\]\nfour\n/u);
  expect(user).toMatch(/\[src\/a\.js .*fix\/lines.*\]\non the branch\n/u);
  expect(unread).toEqual([leftOut("#L9", /\b9\b/u), leftOut("gone.js", phrases.noSuchFile)]);
});

describe("another issue or pull request", () => {
  it("is read as far as the issue's author or people with write access wrote it", async () => {
    const s = await app();
    const open = (as: string, body: string) => s.admin.createIssue(name, as, { title: as, body });
    const agreed = await open("ann", "RULE, see #3 <!-- HIDDEN -->");
    await s.admin.comment(name, "eve", agreed, "AUTHOR");
    const stranger = await s.admin.comment(name, "tom", agreed, "STRANGER");
    const foreign = await open("tom", "STRANGER");
    const answer = await s.admin.comment(name, "ann", foreign, "ANSWER ONE");
    await open("ann", "TOO FAR");
    await open("tom", "STRANGER");
    const anchors = [
      `${s.home}/issues/${agreed}#issuecomment-${stranger}`,
      `${s.home}/issues/${foreign}#issuecomment-${answer}`,
    ];
    const { user, unread } = await s.plan(`#1 GH-2 ${name}#4 #5 #99 a/b#1 ${anchors.join(" ")}`);
    expect(user).toMatch(/\[#1, open issue\]\n.* ann\n.* ann:\nRULE[^]* eve:\nAUTHOR/u);
    expect(user.match(/ANSWER ONE/gu)).toHaveLength(2);
    expect(user).not.toMatch(/STRANGER|HIDDEN|TOO FAR|\btom\b/u);
    expect(unread).toEqual([
      leftOut(/^1 .* #1$/u, phrases.untrustedAuthor),
      leftOut(/title.* #2$/u, phrases.untrustedAuthor),
      leftOut(/^#4$/u, phrases.untrustedAuthor),
      leftOut(/^#99$/u, phrases.noSuchIssue),
      leftOut(/^a\/b#1$/u, otherRepository),
      leftOut(` ${stranger} .*#1$`, phrases.untrustedAuthor),
      leftOut(/^#3$/u, /#1\b/u),
    ]);
  });

  it("comes with its changes, and a review comment with its lines", async () => {
    const s = await app();
    await s.admin.pushCommit(name, "ann", { branch: "b", message: "Add" }, { "b.txt": "PEARS\n" });
    const pull = await s.admin.openPull(name, "ann", { title: "Pears", head: "b", base: "main" });
    await s.admin.reviewLines(name, "octo", pull, { comments: [{ path: "b.txt", body: "RIPE" }] });
    const id = (await s.admin.threads(name, pull))[0]?.id;
    const { user } = await s.plan(`Like #${pull}, but ${s.home}/pull/${pull}#discussion_r${id}`);
    expect(user).toMatch(/open pull request\]\n.*Pears[^]*b\.txt \(added\)\n.*\n\+PEARS/u);
    expect(user).toMatch(/ octo\b.* b\.txt:[^]*RIPE/u);
  });

  it("by a stranger keeps its lines out of a maintainer's review comment", async () => {
    const s = await app();
    const files = { "STRANGER.txt": "STRANGER\n" };
    await s.admin.pushCommit(name, "ann", { branch: "b", message: "Add" }, files);
    const pull = await s.admin.openPull(name, "tom", { title: "Mine", head: "b", base: "main" });
    const comments = [{ path: "STRANGER.txt", body: "RIPE" }];
    await s.admin.reviewLines(name, "octo", pull, { comments });
    const id = (await s.admin.threads(name, pull))[0]?.id;
    const { user, unread } = await s.plan(`See ${s.home}/pull/${pull}#discussion_r${id}`);
    expect(user).toContain(" octo:\nRIPE");
    expect(user).not.toContain("STRANGER");
    expect(unread).toEqual([leftOut(` ${id} `, phrases.untrustedAuthor)]);
  });

  it("is asked for again when GitHub fails, and not left out", async () => {
    let failures = 4;
    const api = ({ path }: { readonly path: string }) =>
      path.endsWith("/issues/1") && (failures -= 1) >= 0
        ? ({ kind: "error", status: 502, when: "before" } as const)
        : null;
    const s = await app({ faults: { api } });
    await s.admin.createIssue(name, "ann", { title: "Rule", body: "RULE" });
    expect((await s.plan("See #1")).user).toContain("RULE");
    expect(failures).toBeLessThan(0);
  });
});

it("an edit before the approval replaces what was read, and a later one does not", async () => {
  const s = await app();
  await s.admin.createIssue(name, "ann", { title: "Rule", body: "RULE" });
  const { issue } = await s.plan(`![](${await s.admin.attach(name, "a.png", shot)})`);
  const edit = async (body: string) => {
    await s.admin.editIssue(name, "eve", issue, { body });
    await s.pass(minute);
    return s.prompts.at(-1);
  };
  const second = await edit(`#1 ![](${await s.admin.attach(name, "b.png", png(5))})`);
  expect(imagesOf(second)).toEqual([png(5).toString("base64")]);
  expect(second?.user).toContain("RULE");
  const third = await edit("Only words.");
  expect(third?.images).toBeUndefined();
  expect(third?.user).not.toContain("RULE");
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.pass(minute);
  const reads = () => s.admin.requests().filter(({ path }) => path.endsWith("/issues/1")).length;
  const before = reads();
  await edit("See #1");
  expect([s.run(issue).briefing.unreadEdit, reads()]).toEqual(["late", before]);
});

it("a later job of the Action reads the images again, and names one that is gone", async () => {
  const { prompts, ...planning } = planner();
  const s = await jobStage({ ...planning, isPrivate: true });
  const { admin } = s.forge;
  const [kept, gone] = [
    await admin.attach(name, "a.png", shot),
    await admin.attach(name, "b.png", png(5)),
  ];
  const body = `We need apples. ![](${kept}) ![](${gone})`;
  const issue = await admin.createIssue(name, "ann", { title: "Fruit", body });
  await s.pass(minute);
  await admin.labelIssue(name, "ann", issue, "quorum");
  await s.job(schedule);
  expect(prompts.at(-1)?.images).toHaveLength(2);
  await admin.detach(name, gone);
  await s.pass(10 * minute);
  await admin.comment(name, "ann", issue, "/quorum reject Think again.");
  await s.job(schedule);
  expect(imagesOf(prompts.at(-1))).toEqual([shot.toString("base64")]);
  expect(prompts.at(-1)?.user).toContain(`${gone} (${phrases.imageGoneForAgents})`);
  expect((await s.status(issue))?.body).toContain(phrases.imageGoneForPeople);
});
