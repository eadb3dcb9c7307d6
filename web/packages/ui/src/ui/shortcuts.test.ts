import { expect, test, vi } from "vitest";
import en from "../../../../../locales/catalogs/en.json";
import { keyComboOf, onShortcuts, SHORTCUTS } from "./shortcuts";

test.each(["enterSends", "enterBreaks"])("no key means two things, where %s", (setting) => {
  const keys = SHORTCUTS.filter(({ when }) =>
    ["always", "onMessage", "whileEmpty", setting].includes(when),
  ).flatMap((command) => [...command.keys]);

  expect(keys.length).toBeGreaterThan(8);
  expect(new Set(keys).size).toBe(keys.length);
});

test("every command has a translated label", () => {
  expect(SHORTCUTS.filter(({ label }) => !(label in en))).toEqual([]);
});

function press(key: string, init: KeyboardEventInit = {}): KeyboardEvent {
  const event = new KeyboardEvent("keydown", { key, cancelable: true, ...init });
  dispatchEvent(event);
  return event;
}

test("dispatches key presses according to the table, except during IME composition", () => {
  const search = vi.fn();
  const close = vi.fn(() => false);
  const end = onShortcuts({ search, close });

  expect(press("k", { ctrlKey: true }).defaultPrevented).toBe(true);
  expect(press("K", { metaKey: true }).defaultPrevented).toBe(true);
  press("k");
  press("k", { ctrlKey: true, altKey: true });
  press("k", { ctrlKey: true, isComposing: true });
  expect(search).toHaveBeenCalledTimes(2);

  expect(press("Escape").defaultPrevented).toBe(false);
  expect(close).toHaveBeenCalledOnce();
  end();
  press("Escape");
  expect(close).toHaveBeenCalledOnce();
});

test.each([
  ["Arabic", "لا", { code: "KeyB", ctrlKey: true }, "Mod+B"],
  ["Arabic", "ظ", { code: "Slash", ctrlKey: true }, "Mod+/"],
  ["Korean", "ㄱ", { code: "KeyR" }, "R"],
  ["AZERTY", "q", { code: "KeyA" }, "Q"],
  ["AZERTY", "1", { code: "Digit1", shiftKey: true }, "1"],
  ["German", "z", { code: "KeyY" }, "Z"],
  ["German", "€", { code: "KeyE", modifierAltGraph: true }, "Alt+E"],
  ["Polish", "ę", { code: "KeyE" }, "Ę"],
])("recognizes the %s key %s", (_, key, init, combo) => {
  expect(keyComboOf(press(key, init))).toBe(combo);
});
