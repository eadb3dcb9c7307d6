import { expect, test } from "vitest";
import { withDisplayNames } from "./displayNames";

test("search matches follow the display names that replace usernames", () => {
  const { content, matches = [] } = withDisplayNames(
    {
      content: "🌲 ask @aiko and @ken about `@aiko` seeds",
      mentions: [
        { from: 6, to: 11, userId: "1" },
        { from: 16, to: 20, userId: "2" },
        { from: 28, to: 33, userId: "1" },
      ],
      matches: [
        [2, 5],
        [7, 11],
        [35, 40],
      ],
    },
    (userId) => (userId === "1" ? "Aiko Mori" : undefined),
  );

  expect(content).toBe("🌲 ask @Aiko Mori and @ken about `@aiko` seeds");
  expect(matches.map(([from, to]) => [...content].slice(from, to).join(""))).toEqual([
    "ask",
    "@Aiko Mori",
    "seeds",
  ]);
});
