// Headless Chromium for one test file, and what is measured inside its pages.
import { existsSync } from "node:fs";
import { chromium, type Browser, type BrowserContextOptions } from "playwright-core";
import { afterAll, expect, onTestFinished } from "vitest";

const executablePath = "/usr/bin/chromium";
export const hasChromium = existsSync(executablePath);
export const needsChromium = hasChromium ? "" : " (skipped: Chromium is not installed)";

/** Call it at the top of a file. A script's error or a violated policy fails the test. */
export function useChromium() {
  let launched: Promise<Browser> | undefined;
  afterAll(async () => await (await launched)?.close());
  return async (options: BrowserContextOptions = {}) => {
    const context = await (
      await (launched ??= chromium.launch({ executablePath }))
    ).newContext(options);
    context.setDefaultTimeout(120_000);
    const page = await context.newPage();
    const errors: string[] = [];
    page.on("pageerror", ({ message }) => errors.push(message));
    page.on("console", (one) => one.text().includes("Security Policy") && errors.push(one.text()));
    onTestFinished(async () => {
      await context.close();
      expect(errors).toEqual([]);
    });
    return page;
  };
}

/** Opens all details, and gives the overflow and the lowest contrast as WCAG 2 defines it. */
export const measure = `(() => {
  for (const one of document.querySelectorAll("details")) one.open = true;
  const luminance = (colour) => colour.match(/[\\d.]+/g).slice(0, 3)
    .map((n) => (n / 255 <= 0.04045 ? n / 255 / 12.92 : ((n / 255 + 0.055) / 1.055) ** 2.4))
    .reduce((sum, n, i) => sum + n * [0.2126, 0.7152, 0.0722][i], 0);
  const behind = (node) => {
    const colour = getComputedStyle(node).backgroundColor;
    return colour === "rgba(0, 0, 0, 0)" ? behind(node.parentElement) : luminance(colour);
  };
  const ratios = [...document.body.querySelectorAll("*")]
    .filter((one) => [...one.childNodes].some((node) => node.data?.trim()))
    .map((one) => [luminance(getComputedStyle(one).color) + 0.05, behind(one) + 0.05])
    .map((pair) => Math.max(...pair) / Math.min(...pair));
  const { scrollWidth, clientWidth } = document.documentElement;
  return {
    overflow: scrollWidth - clientWidth,
    contrast: Math.min(...ratios),
    isDark: behind(document.body) < 0.5,
  };
})()`;
