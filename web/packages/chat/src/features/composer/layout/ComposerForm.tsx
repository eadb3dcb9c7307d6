import { type ReactNode, type RefObject, useLayoutEffect, useState } from "react";

/**
 * The form around a message input. It chooses the layout, which `composer-layout` in `styles.css`
 * applies: one line of text is beside the buttons, and more lines take the full width above them.
 */
export function ComposerForm({
  formRef,
  text,
  isEmpty,
  onSubmit,
  children,
}: {
  readonly formRef: RefObject<HTMLFormElement | null>;
  readonly text: string;
  /** Whether there is nothing to send. Phones then show other buttons. */
  readonly isEmpty: boolean;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
}) {
  const [isStacked, setStacked] = useState(false);
  useLayoutEffect(() => {
    // Only an empty input ends the stacked layout, because the text may fit one line at full width.
    if (text === "") {
      setStacked(false);
    } else if (!isStacked && (text.includes("\n") || hasWrapped(formRef.current))) {
      setStacked(true);
    }
  }, [formRef, text, isStacked]);
  return (
    <form
      ref={formRef}
      data-composer
      data-layout={isStacked ? "stacked" : isEmpty ? "empty" : "inline"}
      onSubmit={(event) => {
        event.preventDefault();
        // React also bubbles the events of a dialog's form to here.
        if (event.currentTarget.contains(event.target as Node)) {
          onSubmit();
        }
      }}
      className="composer-layout mx-auto w-full max-w-column px-3 pb-[max(0.5rem,env(safe-area-inset-bottom))] md:px-4"
    >
      {children}
    </form>
  );
}

/** One line of text is as high as the buttons beside it. */
function hasWrapped(form: HTMLFormElement | null): boolean {
  const buttons = form?.querySelector("[data-leading]");
  const input = buttons?.nextElementSibling;
  return !!buttons && !!input && input.scrollHeight > buttons.clientHeight * 1.3;
}
