export const texts = {
  "views.bot": "{name} (bot)",
  "views.changed": "The form has changed or is still being sent. Check it before you submit again.",
  "views.tabs": "Tabs of this bot",
  "views.home": "Home",
  "views.messages": "Messages",
  "views.messages.unread": "Messages ({number} unread)",
  "views.home.empty": "Nothing here yet",
  "views.home.empty.hint": "This tab updates when the bot responds.",
  "views.readOnly": "This bot does not accept messages.",
} as const;
