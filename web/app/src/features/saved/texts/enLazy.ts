export const texts = {
  "saved.none": "Nothing saved for later",
  "saved.hint": "The bookmark on a message keeps it here. Only you see it.",
} as const;
