import { Button, isComposing } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { hrefOf, setLink } from "./editing/links";
import type { MarkdownEditor } from "./MarkdownEditor";

/** Shows the address of the link at the caret, and lets the user enter, change or remove it. */
export function LinkBar({
  editor,
  href,
  isEditing,
  onEditingChange,
}: {
  readonly editor: MarkdownEditor;
  readonly href: string | undefined;
  readonly isEditing: boolean;
  readonly onEditingChange: (isEditing: boolean) => void;
}) {
  const t = useT();
  const [typed, setTyped] = useState<string>();
  const [isInvalid, setInvalid] = useState(false);
  const address = typed ?? href ?? "";
  const close = () => {
    setTyped(undefined);
    setInvalid(false);
    onEditingChange(false);
    editor.focus();
  };
  const save = () => {
    const url = hrefOf(address);
    setInvalid(url === null);
    if (url !== null) {
      editor.run((state) => setLink(state, url));
      close();
    }
  };
  return (
    <div className="mx-2 flex flex-wrap items-center gap-x-1 border-t border-line py-1 ps-1 text-fine">
      {isEditing ? (
        <>
          <input
            // biome-ignore lint/a11y/noAutofocus: the user has asked to enter an address
            autoFocus
            inputMode="url"
            dir="ltr"
            data-handles-escape
            aria-label={t("format.link.address")}
            aria-invalid={isInvalid}
            placeholder="https://"
            value={address}
            onChange={({ target }) => setTyped(target.value)}
            onKeyDown={(event) => {
              if (
                !isComposing(event.nativeEvent) &&
                (event.key === "Enter" || event.key === "Escape")
              ) {
                event.preventDefault();
                (event.key === "Enter" ? save : close)();
              }
            }}
            className="h-8 min-w-0 flex-1 rounded-lg border border-line-strong bg-surface px-2 text-base md:text-fine"
          />
          <Button kind="quiet" size="small" onClick={close}>
            {t("app.cancel")}
          </Button>
          <Button size="small" onClick={save}>
            {t("app.save")}
          </Button>
          {isInvalid && (
            <p role="alert" className="w-full pt-1 text-danger">
              {t("format.link.invalid")}
            </p>
          )}
        </>
      ) : (
        <>
          <bdi dir="ltr" translate="no" className="min-w-0 flex-1 truncate text-ink-soft">
            {href}
          </bdi>
          <Button kind="quiet" size="small" onClick={() => onEditingChange(true)}>
            {t("format.link.edit")}
          </Button>
          <Button
            kind="quiet"
            size="small"
            onClick={() => editor.run((state) => setLink(state, null))}
          >
            {t("format.link.remove")}
          </Button>
        </>
      )}
    </div>
  );
}
