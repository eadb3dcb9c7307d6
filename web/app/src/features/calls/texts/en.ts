export const texts = {
  "call.start": "Start a call",
  "call.joinCall": "Join the call",
  "call.ongoing": "Ongoing call",
  "call.incoming": "Incoming call",
  "call.answer": "Answer",
  "call.decline": "Decline",
  "call.second": "If you answer, you leave your current call.",
  "call.meeting.incoming": "Meeting invitation",
  "call.ended": "Call ended",
  "call.missed": "Missed call",
  "call.unanswered": "No answer",
} as const;
