import { type Browser, chromium } from "@playwright/test";
import { CALL_ARGS } from "../calls.js";
import { ARGS } from "../chromium.js";
import { chromiumPath, headlessShellPath } from "../executables.js";
import type { Host } from "./host.js";

/** Starts Chromium on a host, with a fake microphone and camera. */
export async function launchChromium(host: Host): Promise<Browser> {
  return chromium.launch({
    executablePath: await host.launcher(headlessShellPath() ?? chromiumPath()),
    args: [...ARGS, ...CALL_ARGS].filter((flag) => !flag.startsWith("--allow-loopback")),
  });
}
