import { Check, Copy } from "lucide-react";
import { useEffect, useState } from "react";
import { useT } from "../i18n/i18n";

/** Copies a text to the clipboard and briefly shows a confirmation. */
export function CopyButton({ text }: { readonly text: string }) {
  const t = useT();
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) {
      return;
    }
    const timer = setTimeout(() => setCopied(false), 1500);
    return () => clearTimeout(timer);
  }, [copied]);
  if (typeof navigator.clipboard?.writeText !== "function") {
    return null; // Not a secure context.
  }
  const label = copied ? t("message.copied") : t("message.copy");
  return (
    <button
      type="button"
      onClick={() => {
        navigator.clipboard.writeText(text).then(
          () => setCopied(true),
          () => setCopied(false),
        );
      }}
      className="inline-flex h-6 items-center gap-1.5 rounded px-2 font-sans text-xs text-ink-soft hover:bg-hover hover:text-ink"
    >
      {copied ? <Check size={13} aria-hidden="true" /> : <Copy size={13} aria-hidden="true" />}
      <span aria-live="polite">{label}</span>
    </button>
  );
}
