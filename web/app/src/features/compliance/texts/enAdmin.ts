export const texts = {
  "hold.none": "No legal holds",
  "hold.none.hint": "To place one, open the menu of a user or channel and select Legal hold.",
  "hold.make": "Legal hold",
  "hold.make.title": "Place a legal hold on {name}?",
  "hold.make.hint":
    "Users are not notified. Until the hold is released, administrators can export messages even after they are edited, deleted or expired.",
  "hold.reason": "Reason, such as a case number",
  "hold.save": "Export messages",
  "hold.release": "Release",
  "hold.release.title": "Release the hold on {name}?",
  "hold.release.hint": "Messages that were kept only by this hold are permanently deleted.",
} as const;
