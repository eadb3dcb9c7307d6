import type { CustomEmoji } from "@kodama/client";
import { useState } from "react";
import { useChat } from "../../chat/context";
import {
  findCustomEmoji,
  loadCustomEmoji,
  RETRY_MS,
  useCustomEmoji,
  useEmojiSegments,
} from "./customEmoji";

/** Renders text with its custom emoji as images. */
export function TextWithEmoji({ text }: { readonly text: string }) {
  const parts = useEmojiSegments(text);
  // The key remounts the whole span, because browser translation may have replaced any of its
  // nodes.
  return (
    <span key={parts.map(({ emoji }) => emoji?.url).join()}>
      {parts.map(({ text: part, emoji }, index) =>
        emoji ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: a text's parts never change order
          <CustomEmojiImage key={index} emoji={emoji} text={part} />
        ) : (
          part
        ),
      )}
    </span>
  );
}

/** Renders one custom or standard emoji. Anything else is rendered as text. */
export function EmojiGlyph({
  glyph,
  name = glyph,
}: {
  readonly glyph: string;
  readonly name?: string;
}) {
  const { byName } = useCustomEmoji(/^:.+:$|^[\w+-]+$/u.test(glyph));
  const emoji = name === glyph ? findCustomEmoji(glyph, byName) : undefined;
  return emoji ? <CustomEmojiImage emoji={emoji} text={glyph} /> : <span>{name}</span>;
}

/**
 * A custom emoji at the size of its text, with its name for copying and screen readers. While the
 * image fails, the name is visible and the image is retried with a growing delay.
 */
function CustomEmojiImage({ emoji, text }: { readonly emoji: CustomEmoji; readonly text: string }) {
  const chat = useChat();
  const [attempt, setAttempt] = useState(0);
  const [errors, setErrors] = useState(0);
  const onError = () => {
    setErrors(errors + 1);
    void loadCustomEmoji(chat, RETRY_MS); // The emoji may have been replaced or removed.
    setTimeout(setAttempt, Math.min(errors + 1, 6) * RETRY_MS, attempt + 1);
  };
  return (
    <span translate="no" title={text} className="relative inline-block whitespace-nowrap">
      <img
        key={attempt}
        src={`${chat.client.api.baseUrl}${emoji.url}`}
        hidden={errors > 0}
        onLoad={() => setErrors(0)}
        onError={onError}
        alt=""
        draggable={false}
        className="inline-block size-[1.375em] max-w-none object-contain align-[-0.3em]"
      />
      <span
        className={
          errors > 0
            ? undefined
            : "absolute inset-0 overflow-hidden text-[1px] leading-none text-transparent"
        }
      >
        {text}
      </span>
    </span>
  );
}
