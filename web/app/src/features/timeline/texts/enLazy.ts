export const texts = {
  "history.markRead": "Mark as read",
  "history.date.week": "A week ago",
  "history.date.month": "A month ago",
  "history.date.start": "First message",
  "history.date.go": "Jump",
  "history.date.none": "There are no messages on or after that date.",
  "history.expired": "This message has expired.",
  "history.expired.replies": "View replies in thread",
} as const;
