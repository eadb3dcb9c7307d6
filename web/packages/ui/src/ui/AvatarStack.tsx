import { Avatar } from "./Avatar";
import { cx } from "./classes";

/**
 * A compact stack of avatars, with a count for the overflow. It is hidden from screen readers, so
 * the surrounding element must provide the text.
 */
export function AvatarStack({
  users,
  size = "mini",
  max = 3,
  className,
}: {
  readonly users: readonly { readonly userId: string; readonly displayName: string }[];
  readonly size?: "mini" | "tiny" | "small";
  readonly max?: number;
  readonly className?: string;
}) {
  const more = users.length - max;
  return (
    <span aria-hidden="true" className={cx("inline-flex shrink-0 items-center", className)}>
      {users.slice(0, max).map(({ userId, displayName }) => (
        <span
          key={userId}
          className="-ms-px flex rounded-full ring-[1.5px] ring-(--around,var(--paper)) first:ms-0"
        >
          <Avatar id={userId} name={displayName} size={size} />
        </span>
      ))}
      {more > 0 && (
        <span translate="no" className="tabular ms-1 text-xs font-semibold text-ink-soft">
          {`+${more}`}
        </span>
      )}
    </span>
  );
}
