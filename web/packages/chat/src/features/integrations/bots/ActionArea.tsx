import { lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { type ComponentProps, Suspense, useEffect, useLayoutEffect, useRef } from "react";
import type { BotActions } from "./botActions";
import { EphemeralMessage } from "./EphemeralMessage";

const ConfirmPressDialog = lazyComponent(() => import("./ConfirmPressDialog"));

/** Focuses the message, dialog or page around an element. */
function focusContainer(element: Element | null): void {
  element?.closest<HTMLElement>("[tabindex]")?.focus({ preventScroll: true });
}

/**
 * Wraps a bot's controls, and adds their confirmation dialog, progress and response. If the bot
 * removes the focused control, its message gets the focus.
 */
export function ActionArea({
  actions: { queue, text, failure, unconfirmed, dismiss },
  showsFailure = true,
  children,
  ...rest
}: ComponentProps<"div"> & { readonly actions: BotActions; readonly showsFailure?: boolean }) {
  const t = useT();
  const area = useRef<HTMLDivElement>(null);
  const focused = useRef<HTMLElement>(null);
  useEffect(() => {
    // React fires no blur event when the focused element is removed.
    if (focused.current?.isConnected === false) {
      focused.current = null;
      focusContainer(area.current);
    }
  });
  useLayoutEffect(() => {
    const element = area.current;
    return () => focusContainer(element?.contains(document.activeElement) ? element : null);
  }, []);
  return (
    <div
      data-bot-controls
      {...rest}
      ref={area}
      onFocusCapture={({ target, currentTarget }) => {
        focused.current = currentTarget.contains(target) ? target : null;
      }}
      onBlurCapture={() => {
        focused.current = null;
      }}
    >
      {children}
      {unconfirmed && (
        <Suspense>
          <ConfirmPressDialog
            confirmation={unconfirmed.confirmation}
            onConfirm={() => {
              dismiss();
              unconfirmed.proceed();
            }}
            onClose={dismiss}
          />
        </Suspense>
      )}
      <div role="status" className="relative">
        {queue.length > 0 && <span className="sr-only">{t("bots.asking")}</span>}
        {failure && showsFailure && <p className="py-1 text-fine text-danger">{failure.text}</p>}
        {!!text && <EphemeralMessage text={text} onClose={dismiss} />}
      </div>
    </div>
  );
}
