// Lets a project's browser tests, and the scenes of an application, start the host's Chromium.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { memoizeWeakly } from "../../../core/kernel.ts";
import { decodeText } from "../../../core/text/encoding.ts";
import type { Tree } from "../../../core/tree.ts";
import type { PreparedNotes, SandboxProject } from "../../../core/verify/sandbox-port.ts";
import { chromiumAdvice } from "../../../features/application/model.ts";
import { realPathOf } from "../find-tools.ts";
import { mirrorFolder } from "../folders.ts";
import type { Provision } from "../provision.ts";
import { openStagedFiles, type StagedFiles } from "./services.ts";

export interface Browser extends PreparedNotes {
  readonly provision: Partial<Provision>;
  /** For installs, whose scripts would download a browser of their own. */
  readonly installEnv: Readonly<Record<string, string>>;
}

const inside = "/opt/browser";
const wrapper = `${inside}/bin/chromium`;
const driver = "/usr/bin/chromedriver";

/** Ubuntu's `chromium-browser` is left out: it starts a snap, which no job can. */
const usualPlaces = [
  "/usr/bin/chromium",
  "/usr/local/bin/chromium",
  "/usr/lib64/chromium-browser/chromium-browser",
];

const manifestNames = [
  /(?:^|\/)(?:package\.json|composer\.json|Gemfile|go\.mod|pom\.xml|build\.gradle(?:\.kts)?)$/u,
  /(?:^|\/)(?:pyproject\.toml|setup\.py|setup\.cfg|Pipfile)$/u,
  /requirements[\w/-]{0,40}\.(?:txt|in)$/u,
];
/** Packages that start a browser: by themselves, or through WebDriver. */
const launchers = [
  ["playwright", "puppeteer", "karma-chrome-launcher", "@web/test-runner", "testem"],
  ["chromedp", "cuprite"],
].flat();
const driverPackages = ["selenium", "chromedriver", "webdriverio", "symfony/panther"];

/**
 * Chromium's own sandbox needs namespaces, which the sandbox around it refuses. /dev/shm is too
 * small for it, and there is no graphics card.
 */
const flags = "--no-sandbox --disable-dev-shm-usage --disable-gpu";

/** A job has no screen unless it starts one. Chromium no longer has the mode `=old`. */
const writeWrapper = (chromium: string): string => `#!/bin/sh
for word; do
  shift
  [ "$word" = --headless=old ] || set -- "$@" "$word"
done
[ -n "$DISPLAY" ] || set -- --headless "$@"
exec ${chromium} ${flags} "$@"
`;

/**
 * Playwright has no variable for its browser. Each release looks for one numbered build, so every
 * number from the releases of 2021 until far ahead leads to the wrapper.
 */
const builds = { first: 850, last: 1600 };
const playwrightPaths = [
  ...["linux", "linux64", "linux-arm64"].map((system) => `chrome-${system}/chrome`),
  "chrome-linux/headless_shell",
  ...["linux64", "linux-arm64"].map(
    (system) => `chrome-headless-shell-${system}/chrome-headless-shell`,
  ),
];

function listFiles(chromium: string): StagedFiles {
  const numbers = Array.from(
    { length: builds.last - builds.first + 1 },
    (_, i) => builds.first + i,
  );
  const names = ["chrome", "chromium-browser", "google-chrome", "google-chrome-stable"];
  return Object.fromEntries([
    ["bin/chromium", writeWrapper(chromium)],
    // Debian's own wrapper reads this, for tests and drivers that start it by its full path.
    ["chromium.d/flags", `export CHROMIUM_FLAGS="$CHROMIUM_FLAGS ${flags}"\n`],
    ...names.map((name) => [`bin/${name}`, { link: wrapper }]),
    ...playwrightPaths.map((path) => [`build/${path}`, { link: wrapper }]),
    ...numbers
      .flatMap((number) => [`chromium-${number}`, `chromium_headless_shell-${number}`])
      .map((name) => [`playwright/${name}`, { link: `${inside}/build` }]),
  ]);
}

const installEnv = {
  PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD: "1",
  PUPPETEER_SKIP_DOWNLOAD: "true",
  PUPPETEER_SKIP_CHROMIUM_DOWNLOAD: "true",
  CHROMEDRIVER_SKIP_DOWNLOAD: "true",
};

const env = {
  ...installEnv,
  // Karma reads the first two, Web Test Runner and Lighthouse the third.
  CHROME_BIN: wrapper,
  CHROMIUM_BIN: wrapper,
  CHROME_PATH: wrapper,
  PUPPETEER_EXECUTABLE_PATH: wrapper,
  PLAYWRIGHT_BROWSERS_PATH: `${inside}/playwright`,
  SE_BROWSER_PATH: wrapper,
  SE_OFFLINE: "true",
};

/** Asked for every job, so each tree is read once. */
const findLaunchers = memoizeWeakly((tree: Tree): readonly string[] => {
  const texts = [...tree]
    .filter(([path]) => manifestNames.some((name) => name.test(path)))
    .map(([, { content }]) => decodeText(content));
  return [...launchers, ...driverPackages].filter((name) =>
    texts.some((one) => one.includes(name)),
  );
});

/** Quorum's own copy, which drives the browser in scenes. The release bundle copies it. */
export const playwrightFolder = (): string =>
  dirname(createRequire(import.meta.url).resolve("playwright-core/package.json"));

/** @param places where Chromium may be. Jobs see only what lies below /usr. */
export const findChromium = (places: readonly string[] = usualPlaces): string | undefined =>
  places.find((place) => realPathOf(place)?.startsWith("/usr/"));

const noBrowser: Browser = { provision: {}, installEnv: {}, lines: [], warnings: [] };

export function openBrowser(folder: string, places: readonly string[] = usualPlaces) {
  const stage = openStagedFiles(folder);
  let copy: Promise<string> | undefined;
  async function copyPlaywright(): Promise<string> {
    const to = stage("playwright", () => ({}));
    return mirrorFolder(playwrightFolder(), to).then(() => to);
  }
  const playwright = () => (copy ??= copyPlaywright());
  return async function browserOf({ recipe, manifests }: SandboxProject): Promise<Browser> {
    const used = recipe === undefined ? [] : findLaunchers(manifests);
    const chromium = findChromium(places);
    if (used.length === 0 && !(recipe?.hasScenes && chromium)) return noBrowser;
    if (chromium === undefined) {
      const warning =
        `The project uses ${used[0]}, but this machine has no Chromium, so tests that start ` +
        `a browser fail. ${chromiumAdvice}`;
      return { ...noBrowser, installEnv, warnings: [warning] };
    }
    const from = stage(chromium, () => listFiles(chromium));
    const fonts = existsSync("/etc/fonts/fonts.conf") ? ["/etc/fonts"] : [];
    const mounts = [
      { from, at: inside },
      { from: join(from, "chromium.d"), at: "/etc/chromium.d" },
      // Playwright and Puppeteer look here when a test asks for the installed Chrome.
      { from: join(from, "bin/chromium"), at: "/opt/google/chrome/chrome" },
      ...fonts.map((at) => ({ from: at, at })),
      ...(recipe?.hasScenes ? [{ from: await playwright(), at: "/opt/playwright" }] : []),
    ];
    const hasDriver = existsSync(driver);
    const needsDriver = used.find((name) => driverPackages.includes(name));
    const warning =
      `The project uses ${needsDriver}, but this machine has no ${driver}, so tests that need it ` +
      "fail. Install it, for example with `apt-get install chromium-driver`.";
    return {
      provision: {
        mounts,
        path: [`${inside}/bin`],
        env: { ...env, ...(hasDriver && { SE_CHROMEDRIVER: driver }) },
      },
      // An install must not be repeated only because agents want to see the page.
      installEnv: used.length > 0 ? installEnv : {},
      lines: [`browser: ${chromium}`],
      warnings: needsDriver !== undefined && !hasDriver ? [warning] : [],
    };
  };
}
