export const texts = {
  "error.bot_failed": "The bot did not respond. Try again later.",
} as const;
