export const texts = {
  "saved.title": "Later",
} as const;
