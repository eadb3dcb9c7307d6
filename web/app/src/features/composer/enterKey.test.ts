import { describe, expect, it } from "vitest";
import { sends } from "./enterKey";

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
  it("shouldSendWhenAlone", () => {
    expect(sends(press, NEVER, true)).toBe(true);
  });

  it("shouldBreakTheLineWithShift", () => {
    expect(sends({ ...press, shiftKey: true }, NEVER, true)).toBe(false);
  });

  it("shouldNotSendWhileComposing", () => {
    expect(sends({ ...press, isComposing: true, keyCode: 229 }, NEVER, true)).toBe(false);
    expect(sends({ ...press, isComposing: true }, NEVER, true)).toBe(false);
  });

  it("shouldNotSendThePressThatSafariTellsAfterTheComposition", () => {
    expect(sends({ ...press, keyCode: 229 }, 999, true)).toBe(false);
    expect(sends(press, 995, true)).toBe(false);
  });

  it("shouldSendTheNextPress", () => {
    expect(sends({ ...press, timeStamp: 1200 }, 1000, true)).toBe(true);
  });

  it("shouldBreakTheLineWhereThatIsWanted", () => {
    expect(sends(press, NEVER, false)).toBe(false);
  });

  it.each([true, false])("shouldAlwaysSendWithCtrlOrCommand (%s)", (enterSends) => {
    expect(sends({ ...press, ctrlKey: true }, NEVER, enterSends)).toBe(true);
    expect(sends({ ...press, metaKey: true }, NEVER, enterSends)).toBe(true);
    expect(sends({ ...press, ctrlKey: true, isComposing: true }, NEVER, enterSends)).toBe(false);
  });

  it("shouldIgnoreOtherKeys", () => {
    expect(sends({ ...press, key: "a", keyCode: 65 }, NEVER, true)).toBe(false);
  });
});
