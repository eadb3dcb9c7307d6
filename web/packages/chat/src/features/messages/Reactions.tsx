import type { Message, Reaction } from "@kodama/client";
import { AvatarStack, cx } from "@kodama/ui";
import { type Translate, useLanguage, useT } from "@kodama/ui/i18n";
import { useChat, useChatState } from "../../chat/context";
import { useOffers } from "../../chat/extensions";
import { useUsers } from "../../chat/store/useUsers";
import { EmojiGlyph } from "../emoji/EmojiGlyph";
import { GOT_IT, LATER } from "./frequentReactions";
import { toggleReaction } from "./messageChanges";

export function reactionName(reaction: string, t: Translate): string {
  return reaction === GOT_IT
    ? t("message.gotIt")
    : reaction === LATER
      ? t("message.willLook")
      : reaction;
}

/** A message's reactions. Clicking one toggles the user's own reaction. */
export function Reactions({ message }: { readonly message: Message }) {
  const { reactions = [] } = message;
  return reactions.length === 0 ? null : (
    <ul className="flex flex-wrap gap-1.5 pt-1 pb-0.5 [--around:var(--wash)]">
      {reactions.map((reaction) => (
        <li key={reaction.reaction}>
          <Chip message={message} reaction={reaction} />
        </li>
      ))}
    </ul>
  );
}

function Chip({ message, reaction }: { readonly message: Message; readonly reaction: Reaction }) {
  const t = useT();
  const chat = useChat();
  const { count, userIds, mine = false } = reaction;
  const users = useUsers(userIds);
  const name = reactionName(reaction.reaction, t);
  const label = useReactorNames(reaction, users);
  const canReact = useOffers(message, "react");
  return (
    <button
      type="button"
      aria-pressed={mine}
      disabled={!canReact}
      title={label}
      onClick={() => toggleReaction(chat, message, reaction.reaction)}
      className={cx(
        "inline-flex min-h-7 items-center gap-1.5 rounded-full border px-2 text-fine max-md:min-h-9 max-md:px-2.5",
        mine
          ? "border-ink-faint bg-press font-semibold text-ink"
          : "border-line bg-wash text-ink-soft enabled:hover:bg-press",
      )}
    >
      <span className="sr-only">{`${name}: ${label}`}</span>
      <span aria-hidden="true" translate={name === reaction.reaction ? "no" : undefined}>
        <EmojiGlyph glyph={reaction.reaction} name={name} />
      </span>
      <AvatarStack users={users} />
      {count > users.length && (
        <span aria-hidden="true" className="tabular">
          {count}
        </span>
      )}
    </button>
  );
}

/** Lists the users who reacted or voted, with the current user first. */
export function useReactorNames(
  { count, mine }: Pick<Reaction, "count" | "mine">,
  users: readonly { readonly userId: string; readonly displayName: string }[],
): string {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const selfId = useChatState((state) => state.self.userId);
  const others = users.filter(({ userId }) => userId !== selfId);
  const more = count - others.length - (mine ? 1 : 0);
  return new Intl.ListFormat(language).format([
    ...(mine ? [t("message.you")] : []),
    ...others.map(({ displayName }) => t("message.person", { name: displayName })),
    ...(more > 0 ? [t("message.others", { count: more })] : []),
  ]);
}
