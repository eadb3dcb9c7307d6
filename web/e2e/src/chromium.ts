import { type Browser, type BrowserContext, chromium } from "@playwright/test";
import { chromiumPath, headlessShellPath } from "./executables.js";

const BASE_ARGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

const DISABLED_FEATURES = [
  // Playwright's own list. Chromium reads only the last --disable-features.
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "ThirdPartyStoragePartitioning",
  // Calls within one machine need its real addresses.
  "WebRtcHideLocalIpsWithMdns",
  // These create renderers and frames that no test uses.
  "InitialWebUI",
  "PreloadTopChromeWebUI",
  "RenderDocument",
  "SpareRendererForSitePerProcess",
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxPopup",
  "WebUIReloadButton",
  // These harden and shrink the heap at the cost of CPU time.
  "PartitionAllocBackupRefPtr",
  "PartitionAllocMemoryReclaimer",
  "PartitionAllocSchedulerLoopQuarantine",
];

const V8_FLAGS = [
  // A page lives for seconds, too short for the optimizing compilers to pay off. Baseline code
  // outlives the page in a reused context.
  "--no-maglev --no-turbofan",
  // Otherwise, a function is parsed again for each stack trace, and after it was unused for a while.
  "--no-enable-lazy-source-positions --no-flush-bytecode",
  // Fewer garbage collections.
  "--no-memory-reducer --min-semi-space-size=16 --initial-old-space-size=256 --single-threaded-gc",
];

/** The flags for tests. */
export const ARGS = [
  ...BASE_ARGS,
  "--disable-software-rasterizer",
  `--disable-features=${DISABLED_FEATURES.join()}`,
  `--js-flags=${V8_FLAGS.join(" ")}`,
];

/** The timeout of every wait. It only ends tests that hang. */
export const TIMEOUT_MS = 60_000;

/** This worker's browsers by command line. They exit with the worker. */
const shared = new Map<string, Promise<Browser>>();

/** Returns this worker's Chromium with these flags, preferring the headless shell. Do not close it. */
export function sharedBrowser(
  extraArgs: readonly string[] = [],
  executablePath = headlessShellPath() ?? chromiumPath(),
): Promise<Browser> {
  const key = [executablePath, ...extraArgs].join(" ");
  const browser =
    shared.get(key) ??
    chromium
      .launch({ executablePath, args: [...ARGS, ...extraArgs] })
      .then((launched) => launched.once("disconnected", () => shared.delete(key)));
  shared.set(key, browser);
  return browser;
}

/** Like `sharedBrowser`, but always the full Chromium, which also supports notifications. */
export function sharedFullBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  return sharedBrowser(extraArgs, chromiumPath());
}

/** Returns the open contexts of the shared browsers. */
export async function sharedContexts(): Promise<BrowserContext[]> {
  return (await Promise.all(shared.values())).flatMap((browser) => browser.contexts());
}

/** Starts the full Chromium for benchmarks and screenshots. The caller closes it. */
export function launchFullBrowser(args: readonly string[] = []): Promise<Browser> {
  return chromium.launch({ executablePath: chromiumPath(), args: [...BASE_ARGS, ...args] });
}

/** Starts the full Chromium with a persistent profile directory. */
export function launchWithProfile(profile: string): Promise<BrowserContext> {
  const options = { executablePath: chromiumPath(), args: ARGS, locale: "en-GB" };
  return chromium.launchPersistentContext(profile, options);
}

/** Closes a browser that a test has started. Closing its contexts first saves their traces. */
export async function closeBrowser(browser: Browser): Promise<void> {
  await Promise.all(browser.contexts().map((context) => context.close()));
  await browser.close();
}
