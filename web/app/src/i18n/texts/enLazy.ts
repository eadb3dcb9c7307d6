export const texts = {
  "error.bot_failed": "The bot did not respond. Try again later.",
  "error.banned":
    "This account is banned from the conversation. Its owner or an admin can lift the ban.",
  "error.managed": "Your organization’s directory manages this. Change it there.",
  "error.sync_running": "A sync is already running. Wait until it finishes.",
  "error.not_configured": "This feature is not set up in the server configuration.",
} as const;
