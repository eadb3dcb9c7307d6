export const texts = {
  "call.title": "Call",
  "call.join": "Join",
  "call.elsewhere": "You joined in another tab or on another device.",
  "call.back": "Call back",
  "call.leave": "Leave call",
  "call.participants": "Participants",
  "call.mute": "Mute",
  "call.unmute": "Unmute",
  "call.muted": "Muted",
  "call.speaking": "Speaking",
  "call.video.show": "Show video",
  "call.video.hide": "Hide video",
  "call.status.calling": "Calling…",
  "call.status.waiting": "Waiting for others",
  "call.status.connecting": "Connecting…",
  "call.status.connected": "Connected",
  "call.status.reconnecting": "Reconnecting…",
  "call.status.failed": "Not connected",
  "call.status.meeting": "External meeting",
  "call.meeting.start": "Start a meeting",
  "call.meeting.open": "Open the meeting",
  "call.meeting.ongoing": "Ongoing meeting",
  "call.devices": "Devices",
  "call.device.default": "System default",
  "call.speaker": "Speaker",
  "call.microphone": "Microphone",
  "call.microphone.denied":
    "Microphone access is blocked, so you can only listen. To speak, allow it in your browser’s settings for this site, then unmute.",
  "call.microphone.missing":
    "No microphone was found, so you can only listen. To speak, connect one, then unmute.",
  "call.microphone.busy":
    "The microphone could not be started. Close other apps that use it, then unmute.",
  "call.camera": "Camera",
  "call.camera.on": "Turn on camera",
  "call.camera.off": "Turn off camera",
  "call.camera.denied":
    "Camera access is blocked. Allow it in your browser’s settings for this site, then try again.",
  "call.camera.missing": "No camera was found. Connect one, then try again.",
  "call.camera.busy":
    "The camera could not be started. Close other apps that use it, then try again.",
  "call.screen.share": "Share screen",
  "call.screen.stop": "Stop sharing",
  "call.screen.own": "You are sharing your screen",
  "call.screen.of": "{name}’s screen",
  "call.screen.full": "Full screen",
  "call.screen.exit": "Exit full screen",
  "call.screen.failed":
    "Your screen could not be shared. Allow screen recording for your browser in the system settings.",
  "call.unreachable":
    "Could not connect to {names}. A firewall may be blocking the call. Try another network, or ask your administrator to check the relay (TURN) server.",
  "call.failure.insecure":
    "Calls need HTTPS, because browsers block the microphone on plain HTTP. Ask your administrator to set up HTTPS.",
  "call.failure.unsupported":
    "This browser does not support calls. Turn on WebRTC, or use another browser.",
  "call.failure.declined": "Your call was declined.",
  "call.failure.full": "This call is full. You can join when a participant leaves.",
  "call.failure.not_allowed": "You cannot start a call in this conversation.",
  "call.failure.gone": "The call has ended, or you no longer have access to it.",
  "call.failure.unavailable":
    "The server could not connect the call. Check your connection, then try again.",
} as const;
