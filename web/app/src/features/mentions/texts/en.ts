export const texts = {
  "foryou.title": "For you",
  "foryou.new": { one: "{count} new for you", other: "{count} new for you" },
} as const;
