// Whether this machine can play scenes.
import { findChromium } from "../../../src/adapters/sandbox/services/browser.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";

export const canPlay = isolates && findChromium() !== undefined;
export const needsChromium = canPlay ? "" : " (needs bubblewrap and Chromium)";
