/** English texts of attachments. */
export const files = {
  "share.title": "Share with",
  "share.search": "Find a conversation",
  "files.title": "Files and pictures",
  "file.show": "Enlarge {name}",
  "file.open": "Open {name}",
  "file.save": "Save {name}",
  "file.save.failed": "“{name}” could not be downloaded. Check your connection and try again.",
  "file.save.deleted": "“{name}” was deleted, or you no longer have access to it.",
  "file.deleted": "Deleted or no longer available",
  "file.retrying": "Could not be loaded. Retrying…",
  "file.noPreview": "No preview available",
  "file.unplayable": "Cannot be played here",
  "file.before": "Picture before",
  "file.after": "Next picture",
  "file.large": "Full size",
  "file.whole": "Fit to window",
} as const;
