export const texts = {
  "notify.offer": "Get notified on this device",
  "notify.offer.phone": "Get notified on this phone",
  "notify.later": "Not now",
  "notify.turnOn": "Turn on",
  "diagnostics.title": "Why was I not notified?",
} as const;
