export const texts = {
  bot: "Bot",
  "presence.online": "Online",
  "presence.offline": "Offline",
  "presence.deactivated": "Deactivated",
  "presence.removed": "Removed",
  "presence.seen": "Last seen: {when}",
  "profile.signOut": "Sign out",
  guest: "Guest",
  "user.unknown": "Unknown user",
} as const;
