export const texts = {
  "composer.drop": "Upload to {name}",
  "composer.drop.hint": "You can add a comment before sending.",
} as const;
