export const texts = {
  "admin.erase.title": "Delete {name}?",
  "team.name": "Team name",
  "admin.archive": "Archive",
  "admin.archive.title": "Archive {name}?",
  "admin.archive.hint":
    "Members can still read and search it, but cannot send messages. You can unarchive it later.",
  "admin.restore": "Unarchive",
  "admin.delete": "Delete",
  "admin.delete.title": "Delete {name}?",
  "admin.delete.hint": "All its messages are deleted for everyone. This cannot be undone.",
} as const;
