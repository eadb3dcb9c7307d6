export const texts = {
  "saved.none": "Nothing saved for later",
  "saved.hint": "Messages that you save for later appear here. Only you can see them.",
  "reminder.title": "Reminder",
  "reminder.several": "Reminder 1 of {count}",
  "reminder.due": "Reminded {when}",
  "reminder.change": "Change reminder",
  "reminder.again": "Remind me again",
  "reminder.dismiss": "Dismiss reminder",
} as const;
