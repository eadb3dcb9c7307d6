import type { ReactNode } from "react";
import { type Extensions, ExtensionsContext } from "../chat/extensions";
import { ChannelLabel } from "../features/channels/ChannelLabel";
import { TextWithEmoji } from "../features/emoji/EmojiGlyph";
import { UserMention } from "../features/users/UserMention";
import { ChannelLabelContext } from "../markdown/inline";
import { EmojiTextContext, MentionContext } from "../markdown/Markdown";

/** Provides the components that render mentions, emoji, channel links and other parts of messages. */
export function MessageContexts({
  extensions,
  children,
}: {
  readonly extensions: Extensions;
  readonly children: ReactNode;
}) {
  return (
    <ExtensionsContext.Provider value={extensions}>
      <MentionContext.Provider value={UserMention}>
        <EmojiTextContext.Provider value={TextWithEmoji}>
          <ChannelLabelContext.Provider value={ChannelLabel}>
            {children}
          </ChannelLabelContext.Provider>
        </EmojiTextContext.Provider>
      </MentionContext.Provider>
    </ExtensionsContext.Provider>
  );
}
