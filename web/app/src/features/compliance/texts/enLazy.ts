export const texts = {
  "data.save": "Export your data",
  "data.save.hint":
    "Download your account details, conversations, messages and saved messages as a ZIP file.",
  "data.save.do": "Export",
  "hold.title": "Legal holds",
  "hold.make": "Legal hold",
  "hold.make.title": "Place a legal hold on {name}?",
  "hold.make.hint":
    "Users are not notified. Until the hold is released, administrators can export messages even after they are edited, deleted or expired.",
  "hold.reason": "Reason, such as a case number",
  "hold.save": "Export messages",
  "hold.release": "Release",
  "hold.release.title": "Release the hold on {name}?",
  "hold.release.hint": "Messages that were kept only by this hold are permanently deleted.",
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
