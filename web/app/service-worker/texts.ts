import { loadPushDevice } from "../src/browser/workerStorage";
import { worker } from "./scope";

const en = {
  reply: "Reply",
  read: "Mark as read",
  answer: "Answer",
  decline: "Decline",
  queued: "Reply not sent yet. Open Kodama to send it.",
  failed: "Your reply could not be sent.",
};

const ja: typeof en = {
  reply: "返信",
  read: "既読にする",
  answer: "応答",
  decline: "拒否",
  queued: "返信は未送信です。Kodama を開くと送信されます。",
  failed: "返信を送信できませんでした。",
};

/** Returns the texts in the language of this device's notifications. */
export async function loadTexts(): Promise<typeof en> {
  const language = (await loadPushDevice())?.language ?? worker.navigator.language;
  return language.startsWith("ja") ? ja : en;
}
