export const texts = {
  "bots.hint":
    "A bot is an account for an integration. It can read and send messages only in conversations it belongs to, and cannot sign in to the web app.",
  "bots.add": "Add a bot",
  "bots.username.hint": "Letters, digits and . _ -",
  "bots.url": "Request URL",
  "bots.url.hint": "Optional. The server sends slash commands and button presses to this URL.",
  "bots.rights": "Permissions",
  "bots.read": "Read messages",
  "bots.write": "Send messages",
  "bots.token.hint": "The bot uses this token to authenticate. It is shown only once.",
  "bots.change": "Edit",
  "bots.renew": "Regenerate token",
  "bots.renew.hint":
    "The old token and secret stop working immediately. Update the bot with the new ones.",
  "bots.remove.hint": "The bot’s token stops working immediately. Its messages are kept.",
  "commands.name": "Name",
  "commands.hint": "Usage hint",
  "commands.hint.example": "[environment]",
  "commands.description": "Description",
  "commands.add": "Add a command",
  "commands.remove": "Remove the command {name}",
} as const;
