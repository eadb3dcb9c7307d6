export const plain = (text: string) => ({ type: "plain_text", text });
export const mrkdwn = (text: string) => ({ type: "mrkdwn", text });

const options = ["Low", "Normal", "High"].map((value) => ({ text: plain(value), value }));

/** Block Kit with one control of each kind. */
export const CONTROLS = [
  {
    type: "section",
    text: mrkdwn("*Triage* this incident :fire:"),
    accessory: { type: "overflow", options },
  },
  {
    type: "actions",
    elements: [
      { type: "button", text: plain("Resolve"), style: "primary" },
      { type: "button", text: plain("Escalate"), style: "danger" },
      { type: "button", text: plain("Runbook"), url: "http://127.0.0.1/runbook" },
      { type: "static_select", placeholder: plain("Priority"), options },
      { type: "users_select", placeholder: plain("Owner") },
      { type: "multi_conversations_select", placeholder: plain("Notify") },
      { type: "datepicker", placeholder: plain("Due") },
      { type: "timepicker", initial_time: "09:30" },
      { type: "datetimepicker", initial_date_time: 1_800_000_000 },
      { type: "radio_buttons", options },
      {
        type: "checkboxes",
        options: [{ text: mrkdwn("*Page*"), description: plain("At any hour"), value: "page" }],
      },
    ],
  },
  {
    type: "input",
    label: plain("Note"),
    hint: plain("Visible to the team"),
    dispatch_action: true,
    element: { type: "plain_text_input", multiline: true },
  },
  {
    type: "context_actions",
    elements: [
      {
        type: "feedback_buttons",
        positive_button: { text: plain("Good"), value: "good" },
        negative_button: { text: plain("Bad"), value: "bad" },
      },
    ],
  },
];
