export const texts = {
  "foryou.mentions": "Mentions",
  "foryou.mentions.none": "No mentions yet",
  "foryou.mentions.hint":
    "Messages that mention you, one of your groups, @here or @all appear here.",
  "foryou.threads": "Threads",
  "foryou.threads.none": "No followed threads yet",
  "foryou.threads.hint": "Threads that you start or reply to appear here.",
  "foryou.markAllRead": "Mark all as read",
} as const;
