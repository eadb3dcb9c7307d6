export const texts = {
  "thread.replies": { one: "{count} reply", other: "{count} replies" },
  "thread.title": "Thread",
} as const;
