export const texts = {
  "data.save": "Take your data along",
  "data.save.hint": "Your account, conversations, messages and saved ones, as a ZIP file.",
  "data.save.do": "Save",
  "hold.title": "Legal holds",
  "hold.make": "Legal hold",
  "hold.make.title": "Hold what {name} has?",
  "hold.make.hint":
    "Nobody notices. What is edited, deleted or expires from now on stays readable to administrators, until the hold is released.",
  "hold.reason": "Reason, such as a case number",
  "hold.save": "Save messages",
  "hold.release": "Release",
  "hold.release.title": "Release the hold on {name}?",
  "hold.release.hint": "What only this hold kept is deleted for good.",
  "admin.save": "Save this conversation",
  "retention.label": "How long messages are kept",
  "retention.forever": "For good",
  "retention.server": "As everywhere ({time})",
  "retention.hint":
    "Older ones are deleted for everyone. Backups have them until they are deleted too.",
  "retention.hint.backups":
    "Older ones are deleted for everyone. Backups go back {time}, and have them for as long.",
  "retention.summary": "Messages older than {time} are deleted.",
  "retention.sure.title": "Delete older messages?",
  "retention.sure.hint":
    "What is older than {time} is deleted for everyone, beginning now. This cannot be undone.",
  "retention.sure": "Delete older messages",
} as const;
