import { useState } from "react";
import { useT } from "../i18n/i18n";
import { initials } from "../text/initials";
import { useAvatarUrl } from "./avatars";
import { cx } from "./classes";
import { userColor } from "./userColor";

const SIZES = {
  mini: "size-4.5 text-[0.625rem]",
  tiny: "size-5 text-[0.6875rem]",
  small: "size-7 text-[0.6875rem]",
  bubble: "size-8 text-xs",
  medium: "size-9 text-fine",
  large: "size-18 text-3xl",
} as const;

const DOTS = {
  mini: "-inset-e-0.5 -bottom-0.5 size-1.75",
  tiny: "-inset-e-0.5 -bottom-0.5 size-1.75",
  small: "-inset-e-px -bottom-px size-2",
  bubble: "-inset-e-px -bottom-px size-2",
  medium: "-inset-e-px -bottom-px size-2",
  large: "inset-e-0.5 bottom-0.5 size-4",
} as const;

/**
 * A user's round avatar: their image, or their initials on a tree-ring pattern in their colour.
 * Online users get a dot, outlined in the `--around` background colour.
 */
export function Avatar({
  id,
  name,
  size = "medium",
  online,
  className,
}: {
  readonly id: string;
  readonly name: string;
  readonly size?: keyof typeof SIZES;
  /** Undefined if presence is not shown. */
  readonly online?: boolean | undefined;
  readonly className?: string;
}) {
  const t = useT();
  const chars = initials(name);
  const image = useAvatarUrl(id);
  const [missing, setMissing] = useState<string>();
  return (
    <span {...userColor(id)} className={cx("relative inline-flex shrink-0", className)}>
      <span
        aria-hidden="true"
        translate="no"
        className={cx(
          "trunk flex items-center justify-center rounded-full leading-none font-semibold text-white select-none forced-colors:border",
          SIZES[size],
        )}
      >
        {image === undefined || image === missing ? (
          size === "mini" || size === "tiny" ? (
            firstOf(chars)
          ) : (
            chars
          )
        ) : (
          <img
            src={size === "large" ? image : `${image}?size=small`}
            alt=""
            loading="lazy"
            decoding="async"
            draggable={false}
            onError={() => setMissing(image)}
            className="size-full rounded-full object-cover"
          />
        )}
      </span>
      {online === true && (
        <span
          role="img"
          aria-label={t("presence.online")}
          className={cx(
            "absolute rounded-full bg-moss ring-2 ring-(--around,var(--ground))",
            DOTS[size],
          )}
        />
      )}
    </span>
  );
}

/** Reduces two initials to the first, for small sizes. */
function firstOf(chars: string): string {
  return /^[\p{L}\p{N}]{2}$/u.test(chars) ? ([...chars][0] ?? "") : chars;
}
