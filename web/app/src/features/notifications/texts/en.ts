export const texts = {
  "notify.offer": "Get notified on this device",
  "notify.offer.phone": "Get notified on this phone",
  "notify.later": "Not now",
  "notify.turnOn": "Turn on",
  "availability.title": "Status and notifications",
  "diagnostics.title": "Why was I not notified?",
} as const;
