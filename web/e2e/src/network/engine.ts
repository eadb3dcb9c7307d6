import { eventually } from "../test.js";

/** WebDriver's codes for keys without a character. */
export const KEYS = {
  backspace: "\uE003",
  tab: "\uE004",
  enter: "\uE007",
  shift: "\uE008",
  control: "\uE009",
  escape: "\uE00C",
  up: "\uE013",
  down: "\uE015",
} as const;
/** One key, which may be pressed together with Shift or Control. An emoji sequence is one key. */
const KEY_PRESS = new RegExp(`([${KEYS.shift}${KEYS.control}])?(\\p{RGI_Emoji}|.)`, "gsv");

export type Script<A, R> = ((argument: A) => R) | string;

/** The WebDriver actions of one input source. */
export interface InputSource {
  readonly type: "key" | "pointer";
  readonly id: string;
  readonly parameters?: object;
  readonly actions: readonly (
    | { type: "keyDown" | "keyUp"; value: string }
    | { type: "pointerMove"; duration: number; x: number; y: number }
    | { type: "pointerDown" | "pointerUp"; button: 0 }
  )[];
}

/** A tab in any browser, also one that Playwright cannot control. Input uses WebDriver actions. */
export abstract class Engine {
  abstract goto(url: string): Promise<void>;

  /** Runs a self-contained function, or its source, in the page. Argument and result must be JSON. */
  abstract evaluate<A, R>(script: Script<A, R>, argument?: A): Promise<Awaited<R>>;

  /** Performs the actions of one input source. */
  protected abstract perform(source: InputSource): Promise<unknown>;

  /** Waits until an element with this text is uncovered and at rest, and returns its center. */
  find(selector: string, text = ""): Promise<{ x: number; y: number }> {
    return eventually(() => this.evaluate(centerOf, { selector, text }));
  }

  /** Waits until the element has the focus, and types into it. */
  async type(selector: string, keys: string): Promise<void> {
    await this.find(`${selector}:focus-within`);
    await this.sendKeys(keys);
  }

  /** Types into whichever element has the focus. */
  async sendKeys(keys: string): Promise<void> {
    const presses = Array.from(keys.matchAll(KEY_PRESS), (match) => match.slice(1).filter(Boolean));
    const actions = presses.flatMap((press) => [
      ...press.map((value) => ({ type: "keyDown" as const, value })),
      ...press.toReversed().map((value) => ({ type: "keyUp" as const, value })),
    ]);
    await this.perform({ type: "key", id: "keyboard", actions });
  }

  /** Focuses an element. Unlike a click, this cannot miss while the layout is still changing. */
  async focus(selector: string): Promise<void> {
    await this.find(selector);
    await this.evaluate((target) => document.querySelector<HTMLElement>(target)?.focus(), selector);
  }

  /** Clicks with the mouse. */
  async press(selector: string, text?: string): Promise<void> {
    const move = {
      type: "pointerMove" as const,
      duration: 0,
      ...(await this.find(selector, text)),
    };
    await this.perform({
      type: "pointer",
      id: "mouse",
      parameters: { pointerType: "mouse" },
      actions: [move, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }],
    });
  }
}

/** Runs in the page. */
async function centerOf({ selector, text }: { selector: string; text: string }) {
  for (const element of document.querySelectorAll(selector)) {
    if (element.textContent.includes(text)) {
      const before = element.getBoundingClientRect();
      await new Promise((next) => requestAnimationFrame(() => requestAnimationFrame(next)));
      const { left, top, width, height } = element.getBoundingClientRect();
      const [x, y] = [Math.round(left + width / 2), Math.round(top + height / 2)];
      if (
        left === before.left &&
        top === before.top &&
        element.contains(document.elementFromPoint(x, y))
      ) {
        return { x, y };
      }
    }
  }
  throw new Error(
    `No visible ${selector} contains "${text}". The page shows:\n${document.body.textContent.slice(-500)}`,
  );
}
