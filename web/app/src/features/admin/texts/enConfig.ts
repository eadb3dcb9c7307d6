export const texts = {
  "config.save": "Save",
  "config.saved": "Saved",
  "config.locked": "Locked by the server’s configuration",
  "config.problems": "Some stored settings are not in effect:",
  "config.rejected": "The server rejected these settings:",
  "config.secret.stored": "Stored. Enter it again if you change the server or its encryption.",
  "config.secret.remove": "Remove the stored value",
} as const;
