// Plays a scene in Chromium. It prints the rows, and returns the pictures one after the other in
// the job's file. With the argument `seed`, it returns the demo data instead.
import type { Locator, Page } from "playwright-core";
import type { Application } from "./application.cts";

const fs: typeof import("node:fs") = require("node:fs");
const { inspect }: typeof import("node:util") = require("node:util");
const {
  setTimeout: sleep,
}: typeof import("node:timers/promises") = require("node:timers/promises");
const { compileFunction }: typeof import("node:vm") = require("node:vm");
const application: Application = require("./application.cjs");

// These repeat src/languages/scripts.ts and src/core/comparison/scene.ts.
const mark = "@@quorum-row ";
const [picturesMax, pictureBytesMax, outlineCharsMax] = [6, 600_000, 4000];

const screens = { desktop: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } };
/** A step that has failed has given the page time to settle, so the next one waits less. */
const [stepLimitMs, shortLimitMs, loadLimitMs] = [5000, 1000, 60_000];
const [playwrightFolder, chromiumPath] = ["/opt/playwright", "/opt/browser/bin/chromium"];
const marginPixels = 24;
const origin = `http://localhost:${application.recipe.port}`;

const say = (kind: string, value: unknown) => console.log(mark + kind, JSON.stringify(value));
/** See `returnsFile` in src/core/verify/sandbox-port.ts. */
const appendToFile = (bytes: Buffer) => fs.writeFileSync(6, bytes);

/** Playwright's log of a failed step differs from run to run, so only its causes are kept. */
function describeError(error: unknown): string {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  const [first = "", ...log] = message.replace(/\u001b\[\d+m/gu, "").split(/\nCall log:\n|$/u);
  const causes =
    /waiting for (?!element).*|<.*intercepts pointer events|element is (?:not|out).*/gu;
  const lines = [first.replace(/ \d+ms/u, ""), ...new Set(log.join().match(causes))];
  return `throws ${name}: ${lines.join(" ").slice(0, 1600)}`;
}

/** Collects what goes wrong in a page, and tells when it has come to rest. */
function watch(page: Page) {
  const seen = { errors: new Set<string>(), status: 200, requests: new Set<unknown>() };
  page.on("pageerror", ({ name, message }) => seen.errors.add(`${name}: ${message}`));
  page.on("console", (line) => {
    // Nothing outside the sandbox can load, and the application's own failures are noted below.
    if (line.type() === "error" && !/Failed to load resource|net::ERR_/u.test(line.text()))
      seen.errors.add(line.text());
  });
  page.on("request", (one) => one.resourceType() !== "eventsource" && seen.requests.add(one));
  page.on("requestfailed", (one) => seen.requests.delete(one));
  page.on("requestfinished", (one) => seen.requests.delete(one));
  page.on("response", (response) => {
    const [status, path] = [response.status(), response.url().replace(origin, "")];
    if (status >= 400 && path !== "/favicon.ico") seen.errors.add(`HTTP ${status} for ${path}`);
    if (response.request().isNavigationRequest() && !response.frame().parentFrame())
      seen.status = status;
  });
  page.on("dialog", (dialog) => void dialog.accept().catch(() => {}));
  async function settle(): Promise<void> {
    for (let [quiet, left] = [0, 200]; quiet < 4 && left > 0; left -= 1) {
      await sleep(25);
      quiet = seen.requests.size === 0 ? quiet + 1 : 0;
    }
    seen.requests.clear();
  }
  return { seen, settle };
}

/** The part of the screen around an element; all of it if there is no such element. */
async function areaAround(page: Page, target?: Locator) {
  const screen = page.viewportSize() ?? screens.desktop;
  if (!target || (await target.count()) === 0) return { x: 0, y: 0, ...screen };
  await target
    .first()
    .evaluate((one) => one.scrollIntoView({ block: "nearest", behavior: "instant" }));
  const box = (await target.first().boundingBox()) ?? { x: 0, y: 0, ...screen };
  const [x, y] = [Math.max(0, box.x - marginPixels), Math.max(0, box.y - marginPixels)];
  const [width, height] = [box.x + box.width - x, box.y + box.height - y];
  return { x, y, width: width + marginPixels, height: height + marginPixels };
}

/** A form with a password and little else. Other forms may ask for a password too. */
async function asksToLogIn(page: Page): Promise<boolean> {
  const count = (selector: string) => page.locator(selector).filter({ visible: true }).count();
  const fields = "select, input:not([type=checkbox], [type=submit], [type=button])";
  return (
    (await count("[type=password]")) > 0 && !(await count("textarea")) && (await count(fields)) <= 3
  );
}

async function isEmpty(page: Page): Promise<boolean> {
  const shown = page.locator("img, svg, canvas, input, textarea, iframe").filter({ visible: true });
  return (await page.locator("body").innerText()).trim() === "" && (await shown.count()) === 0;
}

/** Calls `note` when a scene puts into the page what the application did not send. */
function watchStaging(page: Page, note: () => void): void {
  const methods = ["setContent", "route", "addStyleTag", "addScriptTag"] as const;
  for (const name of methods) {
    const method: (...values: never[]) => unknown = page[name].bind(page);
    Object.assign(page, { [name]: (...values: never[]) => (note(), method(...values)) });
  }
}

/** @param broken why no step can run, if none can. */
async function openStage(page: Page, broken: string | null) {
  const { seen, settle } = watch(page);
  const device = await page.context().newCDPSession(page);
  const state = { broken, failure: null as string | null, pictures: 0 };
  const past = { hasFailed: false, isStaged: false, loginPlaces: new Set<string>() };
  const placeOf = ({ pathname, hash } = new URL(page.url())) => pathname + hash;

  async function step(work: () => unknown): Promise<void> {
    try {
      await work();
      if (!state.broken && !state.failure) page.setDefaultTimeout(stepLimitMs);
    } catch (error) {
      state.failure ??= describeError(error);
      past.hasFailed = true;
      page.setDefaultTimeout(shortLimitMs);
    }
  }

  async function show(label: string, work: () => unknown): Promise<void> {
    say("input", label);
    let value: unknown;
    await settle();
    if (!state.broken) await step(async () => (value = await work()));
    const errors = [...seen.errors].slice(0, 3).map((one) => JSON.stringify(one.slice(0, 200)));
    const text = inspect(value, { depth: 6, compact: true, breakLength: Infinity });
    const result = state.broken ?? state.failure ?? text;
    say("result", errors[0] ? `${result}, and the console shows ${errors.join(", ")}` : result);
    seen.errors.clear();
    state.failure = null;
  }

  const shoot = (purpose: string, label: string, target?: Locator) =>
    show(label, async () => {
      const clip = await areaAround(page, target);
      const shot = { type: "jpeg", animations: "disabled", timeout: loadLimitMs, clip } as const;
      let bytes = await page.screenshot({ ...shot, quality: 85 });
      if (bytes.length > pictureBytesMax) bytes = await page.screenshot({ ...shot, quality: 40 });
      const shown = target && (await target.count()) > 0 ? target.first() : page.locator("body");
      const outline = purpose === "look" ? await shown.ariaSnapshot() : "";
      const isLogin = past.loginPlaces.has(placeOf()) && (await asksToLogIn(page));
      const isError = seen.status >= 400 || !page.url().startsWith(origin) || (await isEmpty(page));
      if ((state.pictures += 1) > picturesMax) throw new Error(`at most ${picturesMax} pictures`);
      appendToFile(bytes);
      say("picture", {
        label: label.slice(0, 400),
        bytes: bytes.length,
        outline: outline.slice(0, outlineCharsMax),
        isPhone: page.viewportSize()?.width === screens.phone.width,
        purpose,
        isWrongPage: isError || isLogin || past.isStaged,
        followsFailure: past.hasFailed,
      });
      const excess = Number(
        await page.evaluate("document.documentElement.scrollWidth - innerWidth"),
      );
      return excess > 0 ? `the page is ${excess} px wider than the screen` : "the page fits";
    });

  const resize = async (name: keyof typeof screens) => {
    await device.send("Emulation.setTouchEmulationEnabled", { enabled: name === "phone" });
    await page.setViewportSize(screens[name]);
  };
  const given = {
    page,
    show,
    step,
    sh: application.sh,
    phone: () => resize("phone"),
    desktop: () => resize("desktop"),
    look: (label: string, target?: Locator) => shoot("look", label, target),
    picture: (label: string, how: { of?: Locator; isNew?: boolean } = {}) =>
      shoot(how.isNew ? "new" : "pair", label, how.of),
  };
  const run = (script: string): Promise<void> =>
    compileFunction(
      `return (async () => {\n${script}\n})()`,
      Object.keys(given),
    )(...Object.values(given));

  /** Every scene begins on the first page, after the login. */
  async function enter(): Promise<void> {
    async function noteLogin(): Promise<void> {
      await settle();
      if (await asksToLogIn(page)) past.loginPlaces.add(placeOf());
    }
    await page.goto("/");
    await noteLogin();
    if (!application.recipe.login) return;
    page.setDefaultTimeout(loadLimitMs / 4);
    await run(application.recipe.login);
    await noteLogin();
  }

  if (!broken) await enter().catch((error) => (state.broken = `${describeError(error)} (login)`));
  page.setDefaultTimeout(state.broken ? 1 : stepLimitMs);
  if (state.broken) page.setDefaultNavigationTimeout(1);
  watchStaging(page, () => (past.isStaged = true));
  return async (script: string) => {
    await run(script);
    await settle();
    if (state.failure || seen.errors.size > 0) await show("the end of the scene", () => "reached");
  };
}

async function play(): Promise<void> {
  const { chromium }: typeof import("playwright-core") = require(playwrightFolder);
  const opening = chromium
    .launch({ executablePath: chromiumPath })
    .then((browser) =>
      browser.newPage({ baseURL: origin, viewport: screens.desktop, reducedMotion: "reduce" }),
    );
  application.restore();
  const starting = application.start().then(() => null, describeError);
  const [page, broken] = await Promise.all([opening, starting]);
  page.setDefaultNavigationTimeout(loadLimitMs);
  await (
    await openStage(page, broken)
  )(fs.readFileSync(".quorum-scene/script.js", "utf8"));
  say("end", "");
}

const work = process.argv[2] === "seed" ? application.seed().then(appendToFile) : play();
void work
  .catch((error: unknown) => console.log(describeError(error)))
  // The application and the browser end with the sandbox, once the output is written.
  .then(() => process.stdout.write("", () => process.exit(0)));
