import { cx, userColor } from "@kodama/ui";
import { hasUsername } from "@kodama/ui/text";
import { useChatState } from "../../chat/context";
import { nameOf } from "../../chat/store/names";
import { opensProfile } from "./ProfileButton";

const BUTTON = { role: "button", tabIndex: 0, "aria-haspopup": "dialog" } as const;

/** Stands for the user ID in an `@handle` or `@here` that does not mention the current user. */
export const OTHER_USERS = "";

/**
 * Renders a mention as the user's display name in their colour, and highlights mentions of the
 * current user. The typed text appears as a tooltip and is used when copying.
 */
export function UserMention({
  text,
  userId,
}: {
  readonly text: string;
  /** Null for `@all`, and for a group mention that includes the current user. */
  readonly userId: string | null;
}) {
  const isSelf = useChatState((state) => userId === null || state.self.userId === userId);
  const name = useChatState((state) =>
    userId && state.users.has(userId) ? nameOf(state, userId) : undefined,
  );
  const isReadable = hasUsername({ userId, username: text.slice(1) });
  return (
    <span
      {...(userId && userColor(userId))}
      {...(userId && name && { ...opensProfile(userId), ...BUTTON })}
      dir="auto"
      translate="no"
      title={name && isReadable ? text : undefined}
      data-for={name && text}
      className={cx(
        "font-semibold",
        !!userId && "text-name",
        !!name && "cursor-pointer hover:underline",
        isSelf && "rounded bg-current/10 px-0.5",
      )}
    >
      {name === undefined && isReadable ? text : `@${name ?? "…"}`}
    </span>
  );
}
