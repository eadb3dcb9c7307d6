export const texts = {
  "data.save": "Export your data",
  "data.save.hint":
    "Download your account details, conversations, messages and saved messages as a ZIP file.",
  "data.save.do": "Export",
  "admin.save": "Export conversation",
  "retention.label": "Message retention",
  "retention.forever": "Forever",
  "retention.server": "Server default ({time})",
  "retention.hint":
    "Older messages are deleted for everyone. They remain in backups until those are deleted.",
  "retention.hint.backups":
    "Older messages are deleted for everyone. They remain in backups for {time}.",
  "retention.summary": "Messages older than {time} are deleted.",
  "retention.sure.title": "Delete older messages?",
  "retention.sure.hint":
    "Messages older than {time} are deleted for everyone, starting now. This cannot be undone.",
  "retention.sure": "Delete older messages",
} as const;
