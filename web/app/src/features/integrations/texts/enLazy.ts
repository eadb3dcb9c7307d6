export const texts = {
  "mcp.remove": "Remove",
  "mcp.token": "Token",
  "bots.title": "Bots",
  "bots.hint":
    "A bot is the account of a program. It reads and writes only in conversations of which it is a member, and nobody can sign in with it.",
  "bots.add": "Add a bot",
  "bots.username.hint": "Letters, digits and . _ -",
  "bots.url": "Address of the program",
  "bots.url.hint": "Optional. It is called when somebody runs a command or presses a button.",
  "bots.rights": "What it can do",
  "bots.read": "Read messages",
  "bots.write": "Write messages",
  "bots.token.hint": "The program signs in with it. It is shown only now.",
  "bots.secret.hint":
    "The program checks with it that a call comes from here (Standard Webhooks). It is shown only now.",
  "bots.change": "Change",
  "bots.renew": "Make a new token",
  "bots.renew.hint":
    "The old token and secret stop working at once. Enter the new ones in the program.",
  "bots.remove.hint": "Its token stops working at once. Its messages stay.",
  "bots.onlyYou": "Only you can see this",
  "bots.putAway": "Put away",
  "bots.buttons": "Buttons of this message",
  "bots.asking": "Asking the program…",
  "bots.buttonGone": "This button is no longer there.",
  "commands.name": "Name",
  "commands.hint": "What follows it",
  "commands.hint.example": "[where]",
  "commands.description": "What it does",
  "commands.add": "Add a command",
  "commands.remove": "Remove the command {name}",
  "commands.runs": "Runs {usage}",
  "outgoing.title": "Outgoing webhooks",
  "outgoing.add": "Add an outgoing webhook",
  "outgoing.hint":
    "Every message of this conversation is sent to this address, and every change of one. Tell the others before you do this.",
  "outgoing.secret": "Secret",
  "outgoing.secret.hint":
    "The other program checks with it that a message comes from here (Standard Webhooks). It is shown only now.",
  "outgoing.undelivered": {
    one: "{count} message could not be delivered.",
    other: "{count} messages could not be delivered.",
  },
  "outgoing.retry": "Send again",
  "outgoing.paused": "Paused because its owner lost access.",
  "outgoing.paused.gone": "Paused because the receiver answered 410 Gone.",
  "outgoing.confirm": "Confirm and resume",
  "outgoing.confirm.hint":
    "Confirm only if you trust this URL. You become the owner, and messages written during the pause are sent to it too.",
  "outgoing.notice.active": {
    one: "{count} outgoing webhook sends the messages of this conversation to an external service.",
    other: "{count} outgoing webhooks send the messages of this conversation to external services.",
  },
  "outgoing.notice.paused": {
    one: "{count} outgoing webhook is paused. If an admin resumes it, it also receives the messages written during the pause.",
    other:
      "{count} outgoing webhooks are paused. If an admin resumes them, they also receive the messages written during the pause.",
  },
  "webhooks.title": "Incoming webhooks",
  "webhooks.add": "Add an incoming webhook",
  "webhooks.hint":
    "A webhook is an address at which another program writes into this conversation, such as an alarm, a build or a form.",
  "webhooks.name": "Name of the program",
  "webhooks.url": "Address",
  "webhooks.url.hint":
    "Enter it wherever a program asks for a Slack webhook. It is shown only now: whoever has it can write here.",
  "webhooks.buttons": "Where button presses go",
  "webhooks.buttons.hint":
    "Optional. With an address here, messages of the program can have buttons.",
  "webhooks.unused": "Not used yet",
  "webhooks.used": "Last used on {day}",
  "webhooks.delete": "Delete",
} as const;
