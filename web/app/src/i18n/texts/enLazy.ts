export const texts = {
  "error.bot_failed": "The program did not answer. Please try again later.",
} as const;
