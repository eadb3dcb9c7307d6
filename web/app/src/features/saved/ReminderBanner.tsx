import { useChat, useServerList } from "@kodama/chat";
import { Excerpt, routeOf, setReminder } from "@kodama/chat/messages";
import type { Message } from "@kodama/client";
import { focusPage, IconButton, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { ReminderButton } from "./ReminderButton";

/** Shows the latest due reminder until the user opens, postpones or dismisses it on any device. */
export default function ReminderBanner({ message }: { readonly message: Message }) {
  const t = useT();
  const chat = useChat();
  const count = useServerList(
    chat.saved.list,
    (saved) => saved.filter(({ remindedAt }) => remindedAt).length,
  );
  const dismiss = () => {
    if (count === 1) {
      focusPage(); // The banner is about to be removed.
    }
    void chat.attempt(() => setReminder(chat, message, null));
  };
  return (
    <section
      aria-label={t("reminder.title")}
      className="mx-auto flex w-full max-w-3xl shrink-0 items-center justify-center gap-1 pe-1 ps-4 text-fine print:hidden"
    >
      <p role="alert" className="flex min-w-0 items-center gap-2.5">
        <span className="shrink-0 font-semibold text-accent-text">
          {count > 1 ? t("reminder.several", { count }) : t("reminder.title")}
        </span>
        <Link
          to={routeOf(message)}
          onClick={dismiss}
          className="flex min-h-11 min-w-0 items-center hover:underline"
        >
          <Excerpt message={message} />
        </Link>
      </p>
      <ReminderButton message={message} label={t("reminder.again")} />
      <IconButton label={t("reminder.dismiss")} onClick={dismiss}>
        <X size={18} aria-hidden="true" />
      </IconButton>
    </section>
  );
}
