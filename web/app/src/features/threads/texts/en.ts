export const texts = {
  "thread.title": "Thread",
} as const;
