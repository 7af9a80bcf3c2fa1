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
const [picturesMax, pictureBytesMax, outlineCharsMax, flawCharsMax] = [6, 600_000, 4000, 300];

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
    const [status, path] = [response.status(), response.url().replace(`${origin}/`, "/")];
    if (status >= 400 && !path.endsWith("/favicon.ico"))
      seen.errors.add(`HTTP ${status} for ${path}`);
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

/** Unlike `innerText`, locators also see into shadow roots. */
async function isEmpty(page: Page): Promise<boolean> {
  const things = "img, svg, canvas, video, object, embed, input, textarea, button, iframe, frame";
  const shown = page.locator(things).or(page.getByText(/\S/u));
  return (await shown.filter({ visible: true }).count()) === 0;
}

/** Calls `note` when a scene puts into the page what the application did not send. */
function watchStaging(page: Page, note: (method: string) => void): void {
  const methods = ["setContent", "route", "addStyleTag", "addScriptTag"] as const;
  for (const name of methods) {
    const method: (...values: never[]) => unknown = page[name].bind(page);
    Object.assign(page, { [name]: (...values: never[]) => (note(name), method(...values)) });
  }
}

interface Framing {
  readonly of?: Locator | undefined;
  readonly isNew?: boolean;
  readonly isIntended?: boolean;
}

async function photograph(page: Page, target?: Locator): Promise<Buffer> {
  const clip = await areaAround(page, target);
  const shot = { type: "jpeg", animations: "disabled", timeout: loadLimitMs, clip } as const;
  for (const quality of [85, 40]) {
    const bytes = await page.screenshot({ ...shot, quality });
    if (bytes.length <= pictureBytesMax) return bytes;
  }
  throw new Error(`a picture has at most ${pictureBytesMax / 1000} KB`);
}

/** @param broken why no step can run, if none can. */
async function openStage(page: Page, broken: string | null) {
  const { seen, settle } = watch(page);
  const device = await page.context().newCDPSession(page);
  const state = { broken, failure: null as string | null, pictures: 0 };
  /** `flaw` says why no later picture shows what a user would get. */
  const past = { flaw: null as string | null, loginPlaces: new Set<string>() };
  const placeOf = ({ pathname, hash } = new URL(page.url())) => pathname + hash;

  async function step(work: () => unknown): Promise<void> {
    try {
      await work();
      if (!state.broken && !state.failure) page.setDefaultTimeout(stepLimitMs);
    } catch (error) {
      state.failure ??= describeError(error);
      past.flaw ??= `it follows a step that ${state.failure}`;
      page.setDefaultTimeout(shortLimitMs);
    }
  }

  async function show(label: string, work: () => unknown): Promise<string> {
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
    return result;
  }

  /** Even a picture that fails gets its line, so that nobody loses one without hearing why. */
  async function shoot(purpose: string, label: string, how: Framing): Promise<void> {
    const shot = { label: label.slice(0, 400), purpose, isIntended: !!how.isIntended };
    let taken: object | undefined;
    const result = await show(label, async () => {
      if ((state.pictures += 1) > picturesMax)
        throw new Error(`a scene takes at most ${picturesMax} pictures, with those of look`);
      // The element may be in a tab that the application has opened.
      const tab = how.of?.page() ?? page;
      const bytes = await photograph(tab, how.of);
      const shown =
        how.of && (await how.of.count()) > 0
          ? how.of.first()
          : tab.locator("body, frameset").first();
      const outline = purpose === "look" ? await shown.ariaSnapshot() : "";
      const isLogin = past.loginPlaces.has(placeOf(new URL(tab.url()))) && (await asksToLogIn(tab));
      // Nothing outside the sandbox can load, so every host and port is the application's.
      const isServed = /^(?:blob:)?https?:/u.test(tab.url());
      const flaw = past.flaw ?? (isServed ? null : `no server has sent its page, ${tab.url()}`);
      const seems = isLogin ? "login" : (await isEmpty(tab)) ? "empty" : undefined;
      appendToFile(bytes);
      taken = {
        bytes: bytes.length,
        outline: outline.slice(0, outlineCharsMax),
        isPhone: tab.viewportSize()?.width === screens.phone.width,
        status: tab === page ? seen.status : 200,
        seems,
        flaw: flaw?.slice(0, flawCharsMax),
      };
      const excess = Number(
        await tab.evaluate("document.documentElement.scrollWidth - innerWidth"),
      );
      return excess > 0 ? `the page is ${excess} px wider than the screen` : "the page fits";
    });
    say("picture", { ...shot, ...(taken ?? { flaw: `it ${result}`.slice(0, flawCharsMax) }) });
  }

  const resize = async (name: keyof typeof screens) => {
    await device.send("Emulation.setTouchEmulationEnabled", { enabled: name === "phone" });
    await page.setViewportSize(screens[name]);
  };
  const given = {
    page,
    show: async (label: string, work: () => unknown) => {
      await show(label, work);
    },
    step,
    sh: application.sh,
    phone: () => resize("phone"),
    desktop: () => resize("desktop"),
    look: (label: string, of?: Locator) => shoot("look", label, { of }),
    picture: (label: string, how: Framing = {}) => shoot(how.isNew ? "new" : "pair", label, how),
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
  watchStaging(page, (method) => (past.flaw ??= `the scene has staged it with page.${method}`));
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
