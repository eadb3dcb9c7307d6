// A bot written with Bolt for JavaScript. Only its base URL and tokens are specific to Kodama.
// It uses Socket Mode if SLACK_APP_TOKEN is set, and otherwise listens for HTTP requests.
// See docs/develop/slack.md.
import { App } from "@slack/bolt";

const { env } = process;
if (!env.SLACK_API_URL) {
  // Without it, the SDK would send the token to slack.com.
  console.error("Set SLACK_API_URL, for example to http://localhost:8080/slack/api/");
  process.exit(2);
}

const app = new App({
  clientOptions: { slackApiUrl: env.SLACK_API_URL },
  token: env.SLACK_BOT_TOKEN,
  appToken: env.SLACK_APP_TOKEN,
  socketMode: Boolean(env.SLACK_APP_TOKEN),
  signingSecret: env.SLACK_SIGNING_SECRET,
});

app.event("app_mention", async ({ event, say }) => {
  await say({ text: `Hello, <@${event.user}>`, thread_ts: event.thread_ts ?? event.ts });
});

app.command("/deploy", async ({ command, ack, respond }) => {
  if (!command.text) {
    await ack("Usage: /deploy TARGET");
    return;
  }
  await ack();
  const text = `Deploy to *${command.text}*?`;
  const button = {
    type: "button",
    action_id: "approve",
    text: { type: "plain_text", text: "Approve" },
    value: command.text,
    confirm: {
      title: { type: "plain_text", text: "Start the deployment?" },
      text: { type: "mrkdwn", text: `This restarts *${command.text}*.` },
      confirm: { type: "plain_text", text: "Deploy" },
      deny: { type: "plain_text", text: "Not now" },
    },
  };
  await respond({
    response_type: "in_channel",
    text,
    blocks: [
      { type: "section", text: { type: "mrkdwn", text } },
      { type: "actions", elements: [button] },
    ],
  });
});

app.action("approve", async ({ action, body, ack, client }) => {
  await ack();
  await client.chat.update({
    channel: body.channel.id,
    ts: body.message.ts,
    text: `<@${body.user.id}> approved ${action.value}`,
    blocks: [],
  });
});

app.command("/transcript", async ({ command, ack, client }) => {
  await ack();
  const channel = command.channel_id;
  const lines = [];
  for await (const page of client.paginate("conversations.history", { channel, limit: 100 })) {
    lines.push(...page.messages.map((message) => message.text));
  }
  await client.filesUploadV2({
    channel_id: channel,
    filename: "transcript.txt",
    content: lines.reverse().join("\n") || "No messages",
    initial_comment: `${lines.length} messages`,
  });
});

const plain = (text) => ({ type: "plain_text", text });
const section = (text) => ({ type: "section", text: plain(text) });
const lastReports = new Map();

function publishHome(client, user) {
  const blocks = [
    { type: "header", text: plain("Incidents") },
    section(`Your last report: ${lastReports.get(user) ?? "none"}`),
    { type: "actions", elements: [{ type: "button", action_id: "report", text: plain("Report an incident") }] },
  ];
  return client.views.publish({ user_id: user, view: { type: "home", blocks } });
}

app.event("app_home_opened", async ({ event, client }) => {
  if (event.tab === "home") {
    await publishHome(client, event.user);
  }
});

async function openReportForm({ body, ack, client }) {
  await ack();
  const element = { type: "plain_text_input", action_id: "text", max_length: 200 };
  await client.views.open({
    trigger_id: body.trigger_id,
    view: {
      type: "modal",
      callback_id: "report",
      title: plain("New incident"),
      submit: plain("Report"),
      blocks: [{ type: "input", block_id: "summary", label: plain("Summary"), element }],
    },
  });
}

app.command("/incident", openReportForm);
app.shortcut("report", openReportForm);
app.action("report", openReportForm);

app.view("report", async ({ view, body, ack, client }) => {
  const summary = view.state.values.summary.text.value;
  if (summary.length < 5) {
    await ack({ response_action: "errors", errors: { summary: "Describe what happened." } });
    return;
  }
  await ack({
    response_action: "update",
    view: { type: "modal", title: plain("Reported"), close: plain("Done"), blocks: [section(summary)] },
  });
  lastReports.set(body.user.id, summary);
  await publishHome(client, body.user.id);
});

// An assistant would append the output of its language model in the same way.
app.message(/^count to (\d{1,3})$/, async ({ message, context, client }) => {
  const stream = client.chatStream({
    channel: message.channel,
    thread_ts: message.thread_ts ?? message.ts,
    recipient_team_id: context.teamId,
    recipient_user_id: message.user,
  });
  for (let number = 1; number <= Number(context.matches[1]); number++) {
    await stream.append({ markdown_text: `${number}, ` });
  }
  await stream.stop({ markdown_text: "**done**" });
});

await app.start({ host: env.HOST ?? "127.0.0.1", port: Number(env.PORT ?? 3000) });
console.log("The bot is running.");
