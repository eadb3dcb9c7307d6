export const texts = {
  "mcp.remove": "Remove",
  "mcp.token": "Token",
  "bots.title": "Bots",
  "bots.shortcutResults": "Bot shortcuts",
  "bots.secret.hint":
    "Use this secret to verify request signatures (Standard Webhooks). It is shown only once.",
  "bots.working": "is working…",
  "bots.onlyYou": "Only you can see this",
  "bots.putAway": "Dismiss",
  "bots.buttons": "Message buttons",
  "bots.asking": "Waiting for the bot…",
  "bots.confirm.title": "Are you sure?",
  "bots.confirm.action": "Continue",
  "bots.actionGone": "This action is no longer available.",
  "commands.runs": "Runs {usage}",
  "outgoing.title": "Outgoing webhooks",
  "outgoing.add": "Add an outgoing webhook",
  "outgoing.hint":
    "Every new or changed message in this conversation is sent to this URL. Inform the members before you add it.",
  "outgoing.secret": "Signing secret",
  "outgoing.secret.hint":
    "Use this secret to verify request signatures (Standard Webhooks). It is shown only once.",
  "outgoing.undelivered": {
    one: "{count} message could not be delivered.",
    other: "{count} messages could not be delivered.",
  },
  "outgoing.retry": "Retry delivery",
  "outgoing.paused": "Paused because its owner lost access.",
  "outgoing.paused.gone": "Paused because the endpoint returned 410 Gone.",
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
    "An incoming webhook is a URL that lets an external service, such as monitoring or CI, post messages to this conversation.",
  "webhooks.name": "Webhook name",
  "webhooks.url": "Webhook URL",
  "webhooks.url.hint":
    "Use it in any service that supports Slack webhooks. It is shown only once. Anyone with this URL can post here.",
  "webhooks.buttons": "Button callback URL",
  "webhooks.buttons.hint":
    "Optional. Enables buttons in messages. The server sends button presses to this URL.",
  "webhooks.unused": "Not used yet",
  "webhooks.used": "Last used on {day}",
  "webhooks.delete": "Delete",
  "bots.interrupted": "The bot did not finish this answer.",
} as const;
