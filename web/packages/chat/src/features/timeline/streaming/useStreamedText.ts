import { type Message, StreamReader } from "@kodama/client";
import { useMediaQuery, useStableCallback } from "@kodama/ui/browser";
import { useEffect, useState } from "react";
import { useChat } from "../../../chat/context";
import { revealMore } from "./partialText";
import { streamedTextsOf } from "./streamedTexts";

const MAX_REMEMBERED = 100;
/** The pause between two renderings of the text, however fast the pieces arrive. */
const STEP_MS = 50;

/** Returns the text of a streamed answer so far. Large pieces appear in several steps. */
export function useStreamedText({ roomId, seq, messageId }: Message): string {
  const chat = useChat();
  const texts = streamedTextsOf(chat);
  const [received, setReceived] = useState(texts.get(messageId) ?? "");
  const [shown, setShown] = useState(received);
  useEffect(() => {
    const reader = new StreamReader(chat.client, roomId, seq);
    reader.subscribe(() => {
      const { text } = reader.get();
      setReceived(text);
      texts.set(messageId, text);
      if (texts.size > MAX_REMEMBERED) {
        texts.delete(texts.keys().next().value as string);
      }
    });
    return () => reader.close();
  }, [chat, texts, roomId, seq, messageId]);

  const reducesMotion = useMediaQuery("(prefers-reduced-motion: reduce)");
  const step = useStableCallback((from: string) =>
    setShown(reducesMotion || from === "" ? received : revealMore(received, from.length)),
  );
  const isBehind = shown !== received;
  useEffect(() => {
    const timer = isBehind ? setTimeout(() => step(shown), STEP_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isBehind, shown]);
  return shown;
}
