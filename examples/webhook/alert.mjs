#!/usr/bin/env node
// Posts an alert with a button to a room, and reports the user who presses it as handling the
// alert. Requires only Node.
// Create an incoming webhook whose buttons call http://ADDRESS-OF-THIS-MACHINE:8099/, then pass its
// URL and secret:
//   node alert.mjs https://chat.example/api/v1/webhooks/… whsec_… 'Disk full on db1'
import { createHmac, timingSafeEqual } from "node:crypto";
import { createServer } from "node:http";

const [webhook, secret, alert] = process.argv.slice(2);
if (!alert) {
  console.error("usage: node alert.mjs WEBHOOK SECRET TEXT");
  process.exit(2);
}

/** Verifies the request's signature and timestamp: https://www.standardwebhooks.com */
function isSigned(headers, body) {
  const { "webhook-id": id, "webhook-timestamp": time, "webhook-signature": signature = "" } = headers;
  const key = Buffer.from(secret.replace("whsec_", ""), "base64");
  const good = Buffer.from(`v1,${createHmac("sha256", key).update(`${id}.${time}.`).update(body).digest("base64")}`);
  const given = Buffer.from(signature);
  return Math.abs(Date.now() / 1000 - time) < 300 && given.length === good.length && timingSafeEqual(given, good);
}

const program = createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray());
  if (!isSigned(request.headers, body)) {
    response.writeHead(401).end();
    return;
  }
  const { data } = JSON.parse(body);
  const content = `✅ ${data.content}\n${data.display_name} acknowledged the alert.`;
  response.setHeader("Connection", "close");
  response.end(JSON.stringify({ text: "Thank you.", message: { content } }), () => {
    console.log(`${data.display_name} acknowledged the alert.`);
    program.close();
  });
});

program.listen(Number(process.env.PORT ?? 8099), async () => {
  const button = { type: "button", action_id: "take", text: { type: "plain_text", text: "Acknowledge" }, style: "primary" };
  const text = { type: "plain_text", text: alert };
  const blocks = [{ type: "section", text }, { type: "actions", elements: [button] }];
  const answer = await fetch(webhook, { method: "POST", body: JSON.stringify({ username: "Alerts", icon_emoji: ":rotating_light:", blocks }) });
  if (!answer.ok) {
    console.error(`Failed to post the alert: ${await answer.text()}`);
    process.exit(1);
  }
});
