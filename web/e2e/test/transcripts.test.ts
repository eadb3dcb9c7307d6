import { randomUUID } from "node:crypto";
import { account, direct } from "../src/accounts.js";
import { button, messages } from "../src/browser.js";
import { ModelServer } from "../src/model-server.js";
import { checkScreen, overflowing } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors({ expectedErrors: /503/ });
const TEXT = "The wisteria arrives on Friday. Please sign for it. 見積書は明日の午前中に送ります。";

/** Returns a second of silence as a WAV file. */
function recording(): File {
  const samples = 8000;
  const header = Buffer.from("RIFF....WAVEfmt ....................data....");
  header.writeUInt32LE(36 + samples, 4);
  // The size of the format, mono PCM, the sample and byte rates, and 8 bits in 1 byte.
  [16, 0x1_0001, samples, samples, 0x8_0001].forEach((value, index) => {
    header.writeUInt32LE(value, 16 + 4 * index);
  });
  header.writeUInt32LE(samples, 40);
  return new File([header, Buffer.alloc(samples, 128)], "voice-message-1.wav");
}

test("a voice message is transcribed on request, and stays readable without a model", async () => {
  const [server, model] = await Promise.all([KodamaServer.start(), ModelServer.start()]);
  onTestFinished(() => model.close());
  onTestFinished(() => server.close());
  const ann = await account(server.url, "Ann");
  const ken = await account(server.url, "Ken");
  await model.connect(ann.api);
  const { roomId } = await direct(ann, ken);
  for (const file of [recording(), recording()]) {
    const { fileId } = await ann.api.files.send(roomId, file);
    await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "", fileIds: [fileId] });
  }

  const page = await open(ken, `/r/${roomId}`, { baseURL: server.url });
  const second = messages(page).nth(1);
  await expect(button(messages(page), "Transcript")).toHaveCount(2);
  expect(model.transcriptions).toBe(0);
  await button(second, "Transcript").click();
  await expect(second.getByRole("alert")).toContainText("The model is unavailable");
  await checkScreen(page, "transcript-error");

  let answer: (text: string) => void = () => {};
  const text = new Promise<string>((resolve) => {
    answer = resolve;
  });
  model.transcribe = () => text;
  await button(second, "Try again").click();
  await expect(second).toContainText(/Transcribing at .?127\.0\.0\.1/);
  answer(TEXT);
  await expect(second.getByText(TEXT)).toBeInViewport();
  await expect(second).toContainText(/Made by a model, at .?127\.0\.0\.1/);
  await checkScreen(page, "transcript");

  await ann.api.admin.config.update({ "model.speech-name": "" });
  const viewport = { width: 360, height: 740 };
  const phone = await open(ann, `/r/${roomId}`, { baseURL: server.url, viewport });
  await expect(button(messages(phone), "Transcript")).toHaveCount(1);
  await button(messages(phone), "Transcript").click();
  await expect(messages(phone).getByText(TEXT)).toBeInViewport();
  expect(await overflowing(phone)).toEqual([]);
  expect(model.transcriptions).toBe(2);
});
