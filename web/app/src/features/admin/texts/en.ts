export const texts = {
  "admin.title": "Administration",
} as const;
