export const texts = {
  "adminCalls.insecure":
    "This page uses plain HTTP, so browsers block the microphone and camera. Set up HTTPS, for example with the setting http.acme-domain.",
  "relay.title": "TURN relay",
  "relay.hint":
    "Calls between different networks often need a relay. The test sends data through it from this browser, so also run it from outside your network.",
  "relay.test": "Test relay",
  "relay.testing": "Testing. This can take about 15 seconds.",
  "relay.results": "Test results",
  "relay.off": "No relay is configured",
  "relay.off.hint":
    "Calls work within one network, but may fail between networks. Set calls.turn-urls and calls.turn-secret, and restart the server. With the Debian package, run: sudo kodama-relay enable HOST",
  "relay.working": "Data passed through the relay",
  "relay.unreachable": "The relay is unreachable",
  "relay.unreachable.hint":
    "Check that coturn is running, that the host name is correct, and that firewalls allow this port and protocol. A turns: URL also needs a valid certificate.",
  "relay.rejected": "The relay rejected the credentials",
  "relay.rejected.hint":
    "Check that calls.turn-secret matches coturn's static-auth-secret, and that the clocks of both servers are correct.",
  "relay.full": "The relay has no capacity left",
  "relay.full.hint":
    "Raise coturn's user-quota and total-quota, or widen its port range. If its IP address has changed, restart it.",
  "relay.blocked": "The relay ports are blocked",
  "relay.blocked.hint":
    "The relay accepted the credentials, but no data arrived. Allow its UDP relay ports (49152–65535 by default), including from the relay to itself. Behind NAT, coturn's allowed-peer-ip must include its own private address.",
  "relay.failed": "The test failed",
  "relay.failed.hint":
    "Check the URL and coturn's log, and that WebRTC is enabled in this browser.",
  "meetingLinks.title": "Larger meetings",
  "meetingLinks.hint":
    "Let users start a meeting on Jitsi or a similar service. It rings like a call.",
  "meetingLinks.template": "Meeting link template",
  "meetingLinks.template.hint":
    "{id} becomes a random ID for each meeting. Leave the field empty to turn meeting links off.",
  "meetingLinks.invalid": "Enter a URL that starts with https:// or http:// and contains {id}.",
  "meetingLinks.on": "Meeting links are on.",
  "meetingLinks.off": "Meeting links are off.",
} as const;
