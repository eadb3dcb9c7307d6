import { execFile } from "node:child_process";
import { access, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { type Browser, chromium, type Page } from "@playwright/test";
import { Visitor } from "../browser.js";
import { ARGS, TIMEOUT_MS } from "../chromium.js";
import { chromiumPath } from "../executables.js";
import { DISPLAY_VARIABLES, startDisplay } from "../network/display.js";
import { Host } from "../network/host.js";
import { eventually } from "../test.js";

/** Desktop programs run as an ordinary user, which Mozc requires. D-Bus needs it in `/etc/passwd`. */
const AS_USER = ["unshare", "--map-user=nobody", "--map-group=nogroup"];
/** A PID namespace ends a program's child processes together with it. */
const WITH_CHILDREN = ["--pid", "--mount-proc", "--kill-child"];

/**
 * A Linux desktop with its own X display, D-Bus session, home directory and Chromium. It can reach
 * only the server. Unlike Playwright's key presses, its own pass through the input method.
 */
export class Desktop {
  readonly #host: Host;
  readonly #url: string;
  #browser: Browser | undefined;

  private constructor(host: Host, url: string) {
    this.#host = host;
    this.#url = url;
  }

  /** @param url the server's URL */
  static async create(url: string): Promise<Desktop> {
    const desktop = new Desktop(await Host.isolated(url), url);
    try {
      await startDisplay(desktop.#host);
      desktop.start("dbus-daemon", "--session", `--address=unix:path=${desktop.path("bus")}`);
      await eventually(() => access(desktop.path("bus")));
    } catch (error) {
      await desktop.close();
      throw error;
    }
    return desktop;
  }

  /** Returns the path of a file in the home directory. */
  path(name: string): string {
    return join(this.#host.folder, name);
  }

  /** Writes a file in the home directory. */
  async writeFile(name: string, content: string): Promise<void> {
    await mkdir(dirname(this.path(name)), { recursive: true });
    await writeFile(this.path(name), content);
  }

  /** Starts a program, which stops with the desktop. */
  start(...command: string[]): void {
    this.#host.start(...AS_USER, ...WITH_CHILDREN, ...this.#environment, ...command);
  }

  /** Runs a program to its end, and returns its output. */
  async run(...command: string[]): Promise<string> {
    const args = [...this.#host.enter, ...AS_USER, ...this.#environment, ...command];
    return (await promisify(execFile)("env", args, { timeout: TIMEOUT_MS })).stdout;
  }

  /** Presses keys in turn. They have X11 names, such as `a`, `Return` or `ctrl+v`. */
  async press(...keys: string[]): Promise<void> {
    await this.run("xdotool", "key", ...keys);
  }

  /** Waits for a window whose title matches a regular expression, then raises and focuses it. */
  async focusWindow(title: string): Promise<void> {
    // xdotool's own waiting fails if any window closes during the search.
    const command = ["search", "--onlyvisible", "--name", title, "windowraise", "windowfocus"];
    await eventually(() => this.run("xdotool", ...command));
  }

  /** Opens a Chromium window with empty storage, and closes the previous one. */
  async openBrowser(): Promise<Visitor> {
    this.#browser ??= await chromium.launch({
      executablePath: await this.#host.launcher(chromiumPath(), [...AS_USER, ...this.#environment]),
      headless: false,
      args: [...ARGS, "--window-position=0,0", "--window-size=1279,899"],
    });
    await Promise.all(this.#browser.contexts().map((context) => context.close()));
    return Visitor.openIn(this.#browser, this.#url, { viewport: null });
  }

  /** Gives the keyboard focus to the window of a page. */
  async focusBrowser(page: Page): Promise<void> {
    await this.focusWindow("Chrom(e|ium)$");
    await page.bringToFront();
  }

  async close(): Promise<void> {
    await this.#browser?.close();
    await this.#host.close();
  }

  /** Replaces the whole environment, so that no program finds the developer's own desktop. */
  get #environment(): readonly string[] {
    const home = this.#host.folder;
    return [
      ...["env", "--ignore-environment", `PATH=${process.env["PATH"]}`, "LANG=C.UTF-8"],
      ...[`HOME=${home}`, `TMPDIR=${home}`, `XDG_RUNTIME_DIR=${home}`, ...DISPLAY_VARIABLES],
      `DBUS_SESSION_BUS_ADDRESS=unix:path=${this.path("bus")}`,
      ...["DBUS_SYSTEM_BUS_ADDRESS=disabled:", "NO_AT_BRIDGE=1", "GTK_IM_MODULE=fcitx"],
    ];
  }
}
