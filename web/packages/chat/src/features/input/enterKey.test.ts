import { describe, expect, it } from "vitest";
import { shouldSend } from "./enterKey";

const press = {
  key: "Enter",
  shiftKey: false,
  ctrlKey: false,
  metaKey: false,
  isComposing: false,
  keyCode: 13,
  timeStamp: 1000,
};
const NEVER = Number.NEGATIVE_INFINITY;

describe("Enter in the composer", () => {
  it("sends without modifiers", () => {
    expect(shouldSend(press, NEVER, true)).toBe(true);
  });

  it("inserts a line break with Shift", () => {
    expect(shouldSend({ ...press, shiftKey: true }, NEVER, true)).toBe(false);
  });

  it("does not send during IME composition", () => {
    expect(shouldSend({ ...press, isComposing: true, keyCode: 229 }, NEVER, true)).toBe(false);
    expect(shouldSend({ ...press, isComposing: true }, NEVER, true)).toBe(false);
  });

  it("does not send on the keydown that Safari fires after compositionend", () => {
    expect(shouldSend({ ...press, keyCode: 229 }, 999, true)).toBe(false);
    expect(shouldSend(press, 995, true)).toBe(false);
  });

  it("sends on the next key press", () => {
    expect(shouldSend({ ...press, timeStamp: 1200 }, 1000, true)).toBe(true);
  });

  it("inserts a line break if the user prefers that", () => {
    expect(shouldSend(press, NEVER, false)).toBe(false);
  });

  it.each([true, false])("always sends with Ctrl or Command (%s)", (enterSends) => {
    expect(shouldSend({ ...press, ctrlKey: true }, NEVER, enterSends)).toBe(true);
    expect(shouldSend({ ...press, metaKey: true }, NEVER, enterSends)).toBe(true);
    expect(shouldSend({ ...press, ctrlKey: true, isComposing: true }, NEVER, enterSends)).toBe(
      false,
    );
  });

  it("ignores other keys", () => {
    expect(shouldSend({ ...press, key: "a", keyCode: 65 }, NEVER, true)).toBe(false);
  });
});
