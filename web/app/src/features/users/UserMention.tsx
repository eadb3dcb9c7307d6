import { useChatState } from "../../chat/context";
import { nameOf } from "../../chat/store/names";
import { cx } from "../../ui/classes";
import { userColor } from "../../ui/userColor";

/**
 * A name in a text that means somebody, in their colour; one's own stands out. It is the name by which they
 * are known, and what was typed for it is told on pointing at it and copied.
 */
export function UserMention({
  text,
  userId,
}: {
  readonly text: string;
  /** Null for everybody. */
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
