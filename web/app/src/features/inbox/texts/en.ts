export const texts = {
  "inbox.title": "Inbox",
  "inbox.new": { one: "{count} new for you", other: "{count} new for you" },
} as const;
