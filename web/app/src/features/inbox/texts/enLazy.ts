export const texts = {
  "inbox.mentions": "Mentions",
  "inbox.mentions.none": "No mentions yet",
  "inbox.mentions.hint":
    "Messages that mention you, one of your groups, @here or @all appear here.",
  "inbox.threads": "Threads",
  "inbox.threads.none": "No followed threads yet",
  "inbox.threads.hint": "Threads that you start or reply to appear here.",
  "inbox.markAllRead": "Mark all as read",
  "inbox.marked": { one: "Marked as read", other: "Marked {count} conversations as read" },
  "inbox.undo": "Undo",
  "inbox.undoFailed": "Undo failed. Check your connection and try again.",
} as const;
