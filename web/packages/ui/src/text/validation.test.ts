import { describe, expect, it } from "vitest";
import { isDisplayName, isRoomName } from "./validation";

describe("names", () => {
  it.each(["", " \u3000", "\u200b\u2060", "\u3164", "\u2800", "\ufe0f\u200d", "a\nb"])(
    "rejects %j",
    (name) => {
      expect(isDisplayName(name)).toBe(false);
      expect(isRoomName(name)).toBe(false);
    },
  );

  it.each(["a", " 木霊 ", "👨‍👩‍👧", "❤️", "می\u200cخواهم"])("accepts %j", (name) => {
    expect(isDisplayName(name)).toBe(true);
    expect(isRoomName(name)).toBe(true);
  });
});
