import { useT } from "@kodama/ui/i18n";
import type { ComponentProps } from "react";
import { PasswordlessSignIn } from "./PasswordlessSignIn";

/** Replaces a password form while single sign-on is required. */
export function SsoOnlySignIn({
  title,
  onException,
  ...props
}: ComponentProps<typeof PasswordlessSignIn> & {
  readonly title?: string;
  /** Shows the form after all, for guests and emergency administrators. */
  readonly onException?: (() => void) | undefined;
}) {
  const t = useT();
  return (
    <div>
      {title !== undefined && <h1 className="mb-2 text-lg font-bold">{title}</h1>}
      <p className="phrases text-ink-soft">{t("policy.sso_only")}</p>
      <PasswordlessSignIn {...props} providersOnly />
      {onException && (
        <button
          type="button"
          onClick={onException}
          className="mx-auto mt-4 block min-h-7 text-fine text-ink-soft underline underline-offset-2 hover:text-ink"
        >
          {t("policy.exception")}
        </button>
      )}
    </div>
  );
}
