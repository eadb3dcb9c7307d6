import type { ComponentProps } from "react";
import { useNavigation } from "../browser/navigation";
import type { Route } from "../browser/routes";

/** A client-side link: it has a real `href` but navigates without a reload. */
export function Link({
  to,
  how,
  onClick,
  children,
  ...rest
}: Omit<ComponentProps<"a">, "href"> & {
  readonly to: Route;
  readonly how?: "push" | "replace" | "up";
}) {
  const { navigate, pathOf } = useNavigation();
  return (
    <a
      {...rest}
      href={pathOf(to)}
      onClick={(event) => {
        const plain =
          event.button === 0 &&
          !event.metaKey &&
          !event.ctrlKey &&
          !event.shiftKey &&
          !event.altKey;
        if (plain) {
          event.preventDefault();
          navigate(to, how);
          onClick?.(event);
        }
      }}
    >
      {children}
    </a>
  );
}
