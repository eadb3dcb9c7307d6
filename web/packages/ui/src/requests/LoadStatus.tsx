import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { ErrorNotice } from "../ui/Notice";
import { Spinner } from "../ui/Spinner";
import { describeError } from "./errors";
import type { LoadState } from "./useLoad";

/**
 * Shows a spinner until the first value arrives, or an error with a retry button. The spinner has
 * the attribute `data-loading`, for the CSS selectors of a parent.
 */
export function LoadStatus({
  of: { value, loading, failure, reload },
  quiet = false,
}: {
  readonly of: LoadState & { readonly value?: unknown };
  /** Shows no spinner. */
  readonly quiet?: boolean;
}) {
  const t = useT();
  if (failure != null) {
    return (
      <div className="flex flex-wrap items-center justify-center gap-2 py-3">
        <ErrorNotice>{describeError(failure, t)}</ErrorNotice>
        <Button size="small" busy={loading} onClick={() => reload()}>
          {t("app.retry")}
        </Button>
      </div>
    );
  }
  return loading && value === undefined && !quiet ? (
    <div data-loading className="flex justify-center py-4">
      <Spinner label={t("app.loading")} />
    </div>
  ) : null;
}
