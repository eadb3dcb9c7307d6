import { Button, cx, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useId, useState } from "react";

const BOX = "min-w-0 rounded-lg border border-edge bg-raise px-3 text-base md:text-sm";

/** A read-only field with a copy button. The text can also be selected manually. */
export function CopyField({
  label,
  hint,
  value,
  lines = 1,
  lang,
}: {
  readonly label: string;
  readonly hint?: string;
  readonly value: string;
  readonly lines?: number;
  /** The text's language, if it differs from the page's. */
  readonly lang?: string;
}) {
  const t = useT();
  const id = useId();
  const [copied, setCopied] = useState<string | null>(null);
  useEffect(() => {
    const timer = copied === null ? undefined : setTimeout(() => setCopied(null), 2000);
    return () => clearTimeout(timer);
  }, [copied]);
  const [hasFailed, setFailed] = useState(false);
  const copy = () =>
    void navigator.clipboard.writeText(value).then(
      () => {
        setCopied(value);
        setFailed(false);
      },
      () => setFailed(true),
    );
  const box = {
    id,
    lang,
    value,
    dir: "auto",
    readOnly: true,
    translate: "no",
    onFocus: (event: { readonly target: { select(): void } }) => event.target.select(),
  } as const;
  return (
    <div>
      <label htmlFor={id} className="font-semibold">
        {label}
      </label>
      {hint !== undefined && <p className="phrases text-fine text-ink-faint">{hint}</p>}
      <div className={cx("mt-2 flex gap-1.5", lines > 1 && "flex-col items-start")}>
        {lines > 1 ? (
          <textarea
            {...box}
            rows={lines}
            className={cx(BOX, "quiet-scroll w-full resize-none py-2 leading-relaxed")}
          />
        ) : (
          <input {...box} className={cx(BOX, "h-10 flex-1")} />
        )}
        {/* The Clipboard API requires a secure context. */}
        {typeof navigator.clipboard?.writeText === "function" && (
          <Button onClick={copy} className="md:min-h-10">
            <span aria-live="polite">
              {copied === value ? t("message.copied") : t("message.copy")}
            </span>
          </Button>
        )}
      </div>
      {hasFailed && <ErrorNotice>{t("message.copyFailed")}</ErrorNotice>}
    </div>
  );
}
