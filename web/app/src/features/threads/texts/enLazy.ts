export const texts = {
  "thread.label": "Replies",
  "thread.back": "Back to the conversation",
  "thread.unread": { one: "{count} new reply", other: "{count} new replies" },
  "thread.last": "Last reply: {time}",
  "thread.earlier": "Earlier replies",
  "thread.later": "Later replies",
  "thread.latest": "Jump to the latest reply",
  "thread.expired": "The first message of this thread is no longer available.",
  "thread.follow": "Follow this thread",
  "thread.unfollow": "Unfollow this thread",
} as const;
