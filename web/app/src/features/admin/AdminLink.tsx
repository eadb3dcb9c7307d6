import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Link } from "../../ui/Link";

/** A link from the user directory to the administration page. Shown only to administrators. */
export function AdminLink() {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  return (
    isAdmin && (
      <Link
        to={{ page: "manage" }}
        className="inline-flex min-h-10 items-center rounded-lg px-3 font-semibold text-ink-soft hover:bg-hover hover:text-ink md:min-h-9"
      >
        {t("admin.open")}
      </Link>
    )
  );
}
