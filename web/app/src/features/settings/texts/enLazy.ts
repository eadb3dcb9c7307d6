export const texts = {
  "settings.help": "Help",
  "settings.manual": "User guide",
  "settings.display": "Preferences",
  "settings.enter": "Enter key",
  "settings.enter.sends": "Send message",
  "settings.enter.breaks": "New line",
  "account.title": "Username and email",
  "account.username.hint":
    "You sign in with this name. Mentions of a previous name still reach you.",
  "account.username.change": "Change username",
  "account.username.changed": "Your username was changed.",
  "account.username.refused":
    "You cannot change your username now. The limit is three new names in 30 days, and a name in the server settings is locked. Ask an administrator.",
  "account.email": "Email address",
  "account.email.hint": "Your address receives password reset links and email for missed messages.",
  "account.email.unavailable":
    "This server cannot send email. Ask an administrator to change your address.",
  "account.email.invalid": "This address is invalid, or its domain is not allowed on this server.",
  "account.email.send": "Send verification link",
  "account.email.remove": "Remove address",
  "account.email.pending":
    "We sent a link to {email}. Open it within 24 hours to use this address.",
  "account.email.cancel": "Cancel the change",
  "account.verify": "Verify",
  "account.verify.title": "Verify your email address",
  "account.verify.done": "Your email address is now {email}.",
  "account.verify.invalid":
    "This link has expired, was already used or belongs to another account. Request a new link.",
  "account.verify.taken":
    "Another account has this address. Use another address, or ask an administrator.",
  "settings.account": "Account",
  "profile.edit": "Edit profile",
  "profile.language.browser": "Automatic",
  "profile.theme": "Appearance",
  "profile.theme.system": "Automatic",
  "profile.theme.light": "Light",
  "profile.theme.dark": "Dark",
  "keys.title": "Keyboard shortcuts",
  "keys.onMessage": "On a focused message (Shift+Tab from the message box)",
} as const;
