import { Avatar } from "./Avatar";
import { cx } from "./classes";

/**
 * Some people side by side, in as little room as possible; of many the first few, and how many more.
 * It says nothing to screen readers: what stands around it does.
 */
export function Faces({
  people,
  size = "mini",
  most = 3,
  className,
}: {
  readonly people: readonly { readonly userId: string; readonly displayName: string }[];
  readonly size?: "mini" | "tiny" | "small";
  readonly most?: number;
  readonly className?: string;
}) {
  const more = people.length - most;
  return (
    <span aria-hidden="true" className={cx("inline-flex shrink-0 items-center", className)}>
      {people.slice(0, most).map(({ userId, displayName }) => (
        <span
          key={userId}
          className="-ml-px flex rounded-full ring-[1.5px] ring-(--around,var(--paper)) first:ml-0"
        >
          <Avatar id={userId} name={displayName} size={size} />
        </span>
      ))}
      {more > 0 && (
        <span translate="no" className="tabular ml-1 text-xs font-semibold text-ink-soft">
          {`+${more}`}
        </span>
      )}
    </span>
  );
}
