export const texts = {
  "call.start": "Start a call",
  "call.joinCall": "Join the call",
  "call.ongoing": "Ongoing call",
  "call.ended": "Call ended",
  "call.missed": "Missed call",
  "call.unanswered": "No answer",
} as const;
