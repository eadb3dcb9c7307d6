// The script of a page that runs the properties in a browser. The page cannot press keys, so
// `e2e/test/editor-rules.test.ts` calls these functions, and presses the keys that they return.

import "./page.css";
import { textDirection } from "@kodama/ui/text";
import { FIELD_CLASS } from "../../src/features/input/field";
import { loadParser } from "../../src/markdown/parse";
import { DrivenEditor } from "../DrivenEditor";
import { PROPERTIES } from "./properties";
import { seeded } from "./random";

let latest: DrivenEditor | undefined;
let steps: Iterator<string> | undefined;
/** What event handlers have thrown since the last step. */
const errors: unknown[] = [];

addEventListener("error", ({ error }) => errors.push(error));
// A Tab that the editor does not use would move the focus out of the page.
addEventListener("keydown", (event) => event.key === "Tab" && event.preventDefault());

/** Replaces the page's editor. Its element has the styles and the direction that `RichField` gives it. */
function open(text = ""): DrivenEditor {
  latest?.editor.destroy();
  const element = document.createElement("div");
  element.className = `${FIELD_CLASS} rich-text`;
  document.body.replaceChildren(element);
  const opened = new DrivenEditor(element, text);
  const setDirection = () => element.setAttribute("dir", textDirection(opened.text) ?? "");
  new MutationObserver(setDirection).observe(element, {
    subtree: true,
    childList: true,
    characterData: true,
  });
  setDirection();
  opened.editor.focus();
  latest = opened;
  return opened;
}

/** Loads the parser of received messages, and returns the names of the properties. */
export async function prepare(): Promise<string[]> {
  await loadParser();
  return Object.keys(PROPERTIES);
}

/** Starts a property. Returns the first keys to type, or null if it has passed. */
export function start(name: string, seed: number): string | null {
  steps = PROPERTIES[name]?.(seeded(seed), open)?.[Symbol.iterator]();
  return resume();
}

/** Continues after the keys were typed. Returns the next keys, or null if the property has passed. */
export function resume(): string | null {
  // The browser reports the last move of the caret in a later task.
  latest?.editor.readState();
  const keys = steps?.next().value ?? null;
  if (errors.length > 0) {
    throw errors.splice(0)[0];
  }
  return keys;
}
