import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { ErrorNotice } from "../ui/Notice";
import { Spinner } from "../ui/Spinner";
import { describeError } from "./errors";
import type { Pages } from "./usePages";

/** The footer of a paginated list: an error, a spinner, or a button that loads more. */
export function LoadMore({
  pages,
}: {
  readonly pages: Pick<Pages<unknown>, "failure" | "loading" | "loadMore">;
}) {
  const t = useT();
  return (
    <div className="flex justify-center py-4">
      {pages.failure != null && <ErrorNotice>{describeError(pages.failure, t)}</ErrorNotice>}
      {pages.loading && <Spinner label={t("app.loading")} />}
      {pages.loadMore && <Button onClick={pages.loadMore}>{t("app.more")}</Button>}
    </div>
  );
}
