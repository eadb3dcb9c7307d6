import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { ErrorNotice } from "../ui/Notice";
import { Spinner } from "../ui/Spinner";
import { describeError } from "./errors";
import type { Pages } from "./usePages";

/** Below what is loaded of a list: what went wrong, that more comes, or how to have it. */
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
