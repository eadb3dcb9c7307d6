export const texts = {
  "saved.none": "Nothing saved for later",
  "saved.hint": "Messages that you save for later appear here. Only you can see them.",
} as const;
