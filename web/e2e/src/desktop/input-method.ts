import type { Page } from "@playwright/test";
import { expect, hasFailed, onTestFinished } from "../test.js";
import type { Desktop } from "./desktop.js";

/** Mozc types Japanese from romaji. Hangul types Korean on the two-set layout. */
export type InputMethodName = "mozc" | "hangul";

interface CompositionState {
  /** The unconfirmed text, or null outside a composition. */
  text: string | null;
  /** The number of keys, other than modifiers, that the input method has passed on to the page. */
  passedKeys: number;
  /** The page's key and composition events, one line each. */
  readonly events: string[];
}

declare const composition: CompositionState;

/** Runs in the page. */
function trackCompositions(): void {
  const composition: CompositionState = { text: null, passedKeys: 0, events: [] };
  Object.assign(globalThis, { composition });
  const log = ({ timeStamp, type }: Event, ...details: unknown[]) =>
    composition.events.push([Math.round(timeStamp), type, ...details].join(" "));
  const recordKey = (event: KeyboardEvent) => {
    composition.passedKeys += /^(Process|Shift|Control)$/.test(event.key) ? 0 : 1;
    log(event, event.key, event.code, event.isComposing);
  };
  addEventListener("keydown", recordKey, true);
  for (const type of ["compositionstart", "compositionupdate", "compositionend"] as const) {
    const record = (event: CompositionEvent) => {
      composition.text = type === "compositionend" ? null : event.data;
      log(event, event.data);
    };
    addEventListener(type, record, true);
  }
}

/** Starts Fcitx with one input method, which is active in every window. */
export async function startFcitx(desktop: Desktop, name: InputMethodName): Promise<void> {
  const profile = [
    ...["[Groups/0]", "Name=Default", "Default Layout=us", `DefaultIM=${name}`],
    ...["[Groups/0/Items/0]", "Name=keyboard-us", "[Groups/0/Items/1]", `Name=${name}`],
    ...["[GroupOrder]", "0=Default"],
  ];
  await desktop.writeFile(".config/fcitx5/profile", profile.join("\n"));
  await desktop.writeFile(".config/fcitx5/config", "[Behavior]\nActiveByDefault=True\n");
  await desktop.run("fcitx5-remote"); // D-Bus starts Fcitx for this request.
}

/** Types into a page through the desktop's input method, and observes the page's compositions. */
export class InputMethod {
  readonly #desktop: Desktop;
  readonly #page: Page;

  private constructor(desktop: Desktop, page: Page) {
    this.#desktop = desktop;
    this.#page = page;
  }

  /** Focuses the page's window, and waits until the input method serves its focused text field. */
  static async attach(desktop: Desktop, page: Page): Promise<InputMethod> {
    await page.evaluate(trackCompositions);
    onTestFinished(async () => {
      if (hasFailed()) {
        // biome-ignore lint/suspicious/noConsole: the order of events explains most failures
        console.log(await page.evaluate(() => composition.events.join("\n")));
      }
    });
    await desktop.focusBrowser(page);
    await expect.poll(() => desktop.run("fcitx5-remote")).toBe("2\n"); // 2 means active.
    return new InputMethod(desktop, page);
  }

  /** Returns the unconfirmed text, or null outside a composition. */
  composition(): Promise<string | null> {
    return this.#page.evaluate(() => composition.text);
  }

  /** Types on a US keyboard, with `\r` for Enter, and waits until the unconfirmed text is `expected`. */
  async type(characters: string, expected: string | null): Promise<void> {
    await this.#desktop.run("xdotool", "type", "--", characters);
    await expect.poll(() => this.composition()).toBe(expected);
  }

  /** Presses a key, and waits until the unconfirmed text is `expected`. */
  async press(key: string, expected: string | null): Promise<void> {
    await this.#desktop.press(key);
    await expect.poll(() => this.composition()).toBe(expected);
  }

  /** Presses keys that the input method passes on, and waits for them. A composition could overtake them. */
  async pass(...keys: string[]): Promise<void> {
    const count = () => this.#page.evaluate(() => composition.passedKeys);
    const before = await count();
    await this.#desktop.press(...keys);
    await expect.poll(count).toBe(before + keys.length);
  }

  /** Selects the next candidate with Space, and returns it. */
  async nextCandidate(): Promise<string> {
    const previous = await this.composition();
    await this.#desktop.press("space");
    await expect.poll(() => this.composition()).not.toBe(previous);
    return (await this.composition()) ?? "";
  }
}
