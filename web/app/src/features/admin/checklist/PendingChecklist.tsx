import { buttonClass, IconButton, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { useEffect } from "react";
import { InviteButton } from "../../invitations/InviteButton";
import { Checklist, ChecklistHeader } from "./Checklist";
import { setDismissed } from "./choices";
import { useChecklist } from "./useChecklist";

const hide = () => setDismissed("home", true);

/** The checklist of the home page. It hides itself permanently when no step is left, and on a demo. */
export default function PendingChecklist({ compact }: { readonly compact: boolean }) {
  const t = useT();
  const { progress, open } = useChecklist();
  const isOver = open.length === 0 || progress?.isDemo === true;
  useEffect(() => (isOver ? hide() : undefined), [isOver]);
  if (progress === undefined || isOver) {
    return null;
  }
  return (
    <section
      aria-label={t("onboarding.title")}
      className={compact ? "mt-1 rounded-xl bg-wash p-3" : "m-auto w-full max-w-[38rem] p-5"}
    >
      <ChecklistHeader open={open}>
        <IconButton label={t("checklist.hide")} onClick={hide}>
          <X size={16} aria-hidden="true" />
        </IconButton>
      </ChecklistHeader>
      {compact ? (
        <div className="mt-3 flex flex-wrap gap-2">
          {open.includes("invite") && <InviteButton />}
          <Link
            to={{ page: "manage", section: "overview" }}
            className={buttonClass("plain", "medium")}
          >
            {t("checklist.open")}
          </Link>
        </div>
      ) : (
        <Checklist progress={progress} open={open} />
      )}
    </section>
  );
}
