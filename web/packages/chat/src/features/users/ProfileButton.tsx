import { cx } from "@kodama/ui";
import type { ComponentProps } from "react";

/** Makes an element open a user's profile card. `ProfileCardLayer` handles its events. */
export function opensProfile(userId: string) {
  return { "data-profile": userId } as const;
}

/** A button that opens a user's profile card. It has no state and no subscription. */
export function ProfileButton({
  userId,
  className,
  ...rest
}: ComponentProps<"button"> & { readonly userId: string }) {
  return (
    <button
      {...opensProfile(userId)}
      type="button"
      aria-haspopup="dialog"
      className={cx("min-w-0 text-start", className)}
      {...rest}
    />
  );
}
