import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { LoadStatus } from "./LoadStatus";
import type { Pages } from "./usePages";

/** The footer of a paginated list: an error, a spinner, or a button that loads more. */
export function LoadMore({
  pages,
}: {
  readonly pages: Pick<Pages<unknown>, "failure" | "loading" | "loadMore" | "reload">;
}) {
  const t = useT();
  return pages.loadMore ? (
    <div className="flex justify-center py-4">
      <Button onClick={pages.loadMore}>{t("app.more")}</Button>
    </div>
  ) : (
    <LoadStatus of={pages} />
  );
}
