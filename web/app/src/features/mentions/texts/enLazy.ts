export const texts = {
  "foryou.mentions": "Mentions",
  "foryou.mentions.none": "Nobody has mentioned you yet",
  "foryou.mentions.hint": "Messages with your @name or @all come here.",
  "foryou.threads": "Threads",
  "foryou.threads.none": "You follow no threads yet",
  "foryou.threads.hint": "Threads that you begin or answer come here.",
  "foryou.markAllRead": "Mark all as read",
} as const;
