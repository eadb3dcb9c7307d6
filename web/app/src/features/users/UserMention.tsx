import { useChatState } from "../../chat/context";
import { nameOf } from "../../chat/store/names";
import { cx } from "../../ui/classes";
import { userColor } from "../../ui/userColor";

/**
 * Renders a mention as the user's display name in their colour, and highlights mentions of the
 * current user. The typed text appears as a tooltip and is used when copying.
 */
export function UserMention({
  text,
  userId,
}: {
  readonly text: string;
  /** Null for `@all`. */
  readonly userId: string | null;
}) {
  const isSelf = useChatState((state) => userId === null || state.self.userId === userId);
  const name = useChatState((state) => (userId === null ? undefined : nameOf(state, userId)));
  return (
    <span
      {...(userId !== null && userColor(userId))}
      translate="no"
      title={name && text}
      data-for={name && text}
      className={cx(
        "font-semibold",
        userId !== null && "text-name",
        isSelf && "rounded bg-current/10 px-0.5",
      )}
    >
      {name === undefined ? text : `@${name}`}
    </span>
  );
}
