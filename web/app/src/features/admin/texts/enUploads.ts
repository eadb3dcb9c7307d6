export const texts = {
  "uploads.types": "Allowed file types",
  "uploads.types.hint":
    "Extensions and media types, separated by commas. The name and the content must both match. Leave empty to allow all types.",
  "uploads.clamd": "Virus scanner (ClamAV)",
  "uploads.clamd.hint":
    "The socket path or HOST:PORT of clamd. Existing files are scanned on their next download. Leave empty to turn scanning off.",
  "uploads.size": "Maximum size to scan",
  "uploads.size.hint":
    "While scanning is on, larger files cannot be uploaded or downloaded. Do not exceed MaxFileSize in clamd.conf.",
  "uploads.timeout": "Scan timeout",
  "uploads.test": "Test scanner",
  "uploads.test.ok": "The scanner works.",
  "uploads.test.failed": "The scanner test failed.",
  "uploads.test.limits":
    "clamd passes files that exceed its own limits. Add “AlertExceedsMax yes” to clamd.conf and restart clamd.",
} as const;
