import type { CustomEmoji } from "@kodama/client";
import { describe, expect, it } from "vitest";
import { findCustomEmoji, splitByEmoji } from "./customEmoji";
import { asEmoji } from "./emoji";

const KNOWN = new Map(
  ["shipit", "party_parrot", "了解です"].map((name): [string, CustomEmoji] => [
    name,
    { name, url: `/${name}`, userId: "1" },
  ]),
);

/** Returns the names of the emoji rendered as images, in order. */
function shown(text: string): readonly string[] {
  const parts = splitByEmoji(text, KNOWN);
  expect(parts.map((part) => part.text).join("")).toBe(text);
  return parts.flatMap(({ emoji }) => emoji?.name ?? []);
}

describe("custom emoji in text", () => {
  it.each([
    ["done :shipit:", ["shipit"]],
    [":ShipIt:", ["shipit"]],
    ["承知しました:了解です:。", ["了解です"]],
    [":shipit::party_parrot:", ["shipit", "party_parrot"]],
    [":shipit: and :gone: and :party_parrot:", ["shipit", "party_parrot"]],
  ])("finds the emoji in %s", (text, names) => {
    expect(shown(text)).toEqual(names);
  });

  it.each(["at 10:30:45", "http://shipit:80:shipit:", "a:shipit:b", ":gone:", ": shipit :", "::"])(
    "should leave what is none: %s",
    (text) => {
      expect(shown(text)).toEqual([]);
    },
  );

  it("resolves reactions with and without colons", () => {
    expect(findCustomEmoji(":shipit:", KNOWN)?.name).toBe("shipit");
    expect(findCustomEmoji("shipit", KNOWN)?.name).toBe("shipit");
    expect(findCustomEmoji("👍", KNOWN)).toBeUndefined();
  });

  it("inserts the shortcode when picked", () => {
    expect(asEmoji({ name: "shipit", url: "", userId: "1" }).glyph).toBe(":shipit:");
  });
});
