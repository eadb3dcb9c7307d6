import type { Page } from "@playwright/test";
import { Engine, type InputSource, KEYS, type Script } from "./engine.js";

const KEY_NAMES: Readonly<Record<string, string>> = {
  [KEYS.backspace]: "Backspace",
  [KEYS.tab]: "Tab",
  [KEYS.enter]: "Enter",
  [KEYS.shift]: "Shift",
  [KEYS.control]: "Control",
  [KEYS.escape]: "Escape",
  [KEYS.up]: "ArrowUp",
  [KEYS.down]: "ArrowDown",
};
/** Playwright has only the keys of the US layout. Other characters arrive as from an input method. */
const US_KEY = /^[ -~]+$/;

/** Adapts a Playwright page, so that Chromium runs the same steps as the other engines. */
export class Chromium extends Engine {
  readonly #page: Page;

  constructor(page: Page) {
    super();
    this.#page = page;
  }

  async goto(url: string): Promise<void> {
    await this.#page.goto(url);
  }

  evaluate<A, R>(script: Script<A, R>, argument?: A): Promise<Awaited<R>> {
    return this.#page.evaluate(`(${script})(${JSON.stringify(argument)})`);
  }

  protected async perform({ actions }: InputSource): Promise<void> {
    const { keyboard, mouse } = this.#page;
    for (const action of actions) {
      if ("value" in action) {
        const key = KEY_NAMES[action.value] ?? action.value;
        if (US_KEY.test(key)) {
          await (action.type === "keyDown" ? keyboard.down(key) : keyboard.up(key));
        } else if (action.type === "keyDown") {
          await keyboard.insertText(key);
        }
      } else if (action.type === "pointerMove") {
        await mouse.move(action.x, action.y);
      } else {
        await (action.type === "pointerDown" ? mouse.down() : mouse.up());
      }
    }
  }
}
