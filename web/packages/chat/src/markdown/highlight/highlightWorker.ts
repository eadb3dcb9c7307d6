import { tokensOf } from "./tokens";

addEventListener("message", ({ data }: MessageEvent<{ language: string; text: string }>) => {
  postMessage("started");
  postMessage(tokensOf(data.language, data.text));
});
