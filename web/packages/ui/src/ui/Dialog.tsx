import * as Radix from "@radix-ui/react-dialog";
import { X } from "lucide-react";
import { type ReactNode, type Ref, useEffect, useRef, useState } from "react";
import { isWithin } from "../browser/inputMode";
import { useNavigation } from "../browser/navigation";
import { useT } from "../i18n/i18n";
import { Button, IconButton } from "./Button";
import { cx } from "./classes";
import { isComposing } from "./composing";
import { focusPage, hasKeyboard } from "./focus";
import { usePortal } from "./portal";
import { useTypedText } from "./useTypedText";

const QUESTIONS = {
  text: { text: "dialog.unsaved", keep: "dialog.keep", close: "dialog.discard" },
  secret: { text: "dialog.secret", keep: "dialog.secret.keep", close: "dialog.secret.close" },
} as const;

/**
 * A modal dialog. Radix traps focus in it. On close, focus returns to the opener, or to the page
 * that the dialog navigated to. Radix's `Overlay` is not used, because it injects a style element,
 * which the content security policy forbids.
 *
 * While a field holds unsaved text, an outside click, Escape and Back ask before they close it.
 * While it contains `data-shown-once`, so does the button in its header.
 */
export function Dialog({
  open,
  onClose,
  title,
  hint,
  keepsInput = false,
  isUnsaved,
  children,
}: {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly title: string;
  readonly hint?: string | undefined;
  /** Whether the owner stores the input, so that closing loses nothing. */
  readonly keepsInput?: boolean | undefined;
  /** Replaces the check of the text fields, for input that is restored or not on screen. */
  readonly isUnsaved?: (() => boolean) | undefined;
  readonly children: ReactNode;
}) {
  const t = useT();
  const { pathOf, currentRoute } = useNavigation();
  const currentPath = () => pathOf(currentRoute());
  const portal = usePortal();
  const [openedAt] = useState(() => ({ path: currentPath(), by: opener() }));
  const [parent] = useState(() => openedAt.by?.closest<HTMLElement>("[role=dialog]"));
  const content = useRef<HTMLDivElement>(null);
  const hasSecret = () => !!content.current?.querySelector("[data-shown-once]");
  const typed = useTypedText();
  /** Set while the dialog asks whether to discard its text or its secret. */
  const [question, setQuestion] = useState<{
    readonly about: keyof typeof QUESTIONS;
    readonly focused: HTMLElement | null;
  }>();
  if (question && !open) {
    setQuestion(undefined);
  }
  const mayClose = () => {
    if (!hasSecret() && (keepsInput || !(isUnsaved ?? typed.isUnsaved)())) {
      return true;
    }
    setQuestion(question ?? { about: hasSecret() ? "secret" : "text", focused: opener() });
    return false;
  };
  const keepEditing = () => {
    question?.focused?.focus();
    setQuestion(undefined);
  };
  useCloseOnBack(open, onClose, mayClose);
  return (
    <Radix.Root open={open} onOpenChange={(next) => !next && onClose()}>
      <Radix.Portal container={portal}>
        <div
          className={cx("fade fixed inset-0 bg-black/45", parent ? "z-50" : "z-40")}
          aria-hidden="true"
        />
        <div className="pointer-events-none fixed inset-0 z-50 flex items-end justify-center sm:items-center sm:p-6">
          <Radix.Content
            ref={content}
            onOpenAutoFocus={focusFirst}
            {...typed.handlers}
            onInput={() => setQuestion(undefined)}
            onPointerDownOutside={(event) => {
              if (!mayClose()) {
                event.preventDefault();
                event.detail.originalEvent.preventDefault(); // keeps the focus in the dialog
              }
            }}
            onEscapeKeyDown={(event) => {
              if (isWithin(event, "[data-handles-escape]")) {
                event.preventDefault(); // A list of suggestions closes first.
              } else if (isComposing(event) || !mayClose()) {
                event.preventDefault();
                if (question) {
                  keepEditing();
                }
              }
            }}
            onCloseAutoFocus={(event) => {
              event.preventDefault();
              if (currentPath() === openedAt.path && openedAt.by?.isConnected) {
                openedAt.by.focus();
              } else if (parent?.isConnected) {
                parent.focus();
              } else if (currentPath() !== openedAt.path || !opener()) {
                // The opener's replacement keeps the focus if it has already taken it.
                focusPage();
              }
            }}
            {...(hint === undefined ? { "aria-describedby": undefined } : {})}
            className="rise pointer-events-auto flex max-h-[92dvh] w-full max-w-md flex-col overflow-hidden rounded-t-2xl bg-surface pb-[env(safe-area-inset-bottom)] shadow-raised outline-none sm:rounded-2xl"
          >
            <header className="flex items-start gap-3 px-5 pt-4 pb-2">
              <div className="min-w-0 flex-1 pt-1">
                <Radix.Title className="text-lg leading-snug font-bold wrap-anywhere">
                  {title}
                </Radix.Title>
                {hint !== undefined && (
                  <Radix.Description className="phrases mt-1 text-sm text-ink-soft">
                    {hint}
                  </Radix.Description>
                )}
              </div>
              <Radix.Close asChild>
                <IconButton
                  label={t("app.close")}
                  className="-me-2"
                  onClick={(event) => hasSecret() && !mayClose() && event.preventDefault()}
                >
                  <X size={18} aria-hidden="true" />
                </IconButton>
              </Radix.Close>
            </header>
            {question && (
              <div className="mx-5 mb-2 flex flex-wrap items-center gap-2 rounded-lg bg-warn-soft px-3 py-2">
                <p role="alert" className="phrases flex-auto text-sm text-warn-ink">
                  {t(QUESTIONS[question.about].text)}
                </p>
                <div className="flex gap-2">
                  <Button size="small" autoFocus onClick={keepEditing}>
                    {t(QUESTIONS[question.about].keep)}
                  </Button>
                  <Button size="small" onClick={onClose}>
                    {t(QUESTIONS[question.about].close)}
                  </Button>
                </div>
              </div>
            )}
            {children}
          </Radix.Content>
        </div>
      </Radix.Portal>
    </Radix.Root>
  );
}

/** Makes the browser's Back button close the dialog instead of navigating. */
function useCloseOnBack(open: boolean, onClose: () => void, mayClose: () => boolean): void {
  const { openLayer } = useNavigation();
  const latest = useRef({ onClose, mayClose });
  latest.current = { onClose, mayClose };
  useEffect(
    () =>
      open
        ? openLayer(
            () => latest.current.onClose(),
            () => latest.current.mayClose(),
          )
        : undefined,
    [open, openLayer],
  );
}

/**
 * Focuses the element marked `data-autofocus`. Focuses the dialog itself if there is none, or on
 * phones, where the keyboard would cover half the screen.
 */
function focusFirst(event: Event): void {
  event.preventDefault();
  const dialog = event.currentTarget;
  if (dialog instanceof HTMLElement) {
    const first = hasKeyboard() ? dialog.querySelector<HTMLElement>("[data-autofocus]") : null;
    (first ?? dialog).focus();
  }
}

/** Returns the focused element, if any. */
function opener(): HTMLElement | null {
  const element = document.activeElement;
  return element instanceof HTMLElement && element !== document.body ? element : null;
}

/**
 * The scrollable part of a dialog. With only text, it is focusable so that arrow keys can scroll
 * it.
 */
export function DialogBody({
  ref,
  isText = false,
  children,
}: {
  readonly ref?: Ref<HTMLDivElement>;
  readonly isText?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <div
      ref={ref}
      tabIndex={isText ? 0 : undefined}
      className="quiet-scroll min-h-0 flex-1 overflow-y-auto px-5 py-2"
    >
      {children}
    </div>
  );
}

/** The dialog's footer buttons, with the primary action last. */
export function DialogActions({ children }: { readonly children: ReactNode }) {
  return <footer className="flex flex-wrap justify-end gap-2 px-5 pt-3 pb-5">{children}</footer>;
}
