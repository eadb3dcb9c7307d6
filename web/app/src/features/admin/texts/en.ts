export const texts = {
  "admin.open": "Manage",
} as const;
