import type { OutboxEntry } from "@kodama/client";
import { Button, cx, lazyComponent } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { describeRefusal } from "@kodama/ui/requests";
import { Suspense } from "react";
import { useChat, useChatState } from "../../chat/context";
import { loadRecovery } from "../composer/editor/Recoverable";

const DiscardButton = lazyComponent(() => import("./DiscardButton"));

/** Shows why the server rejected a message, with actions to retry, edit or discard it. */
export function SendFailure({
  entry,
  className,
}: {
  readonly entry: OutboxEntry;
  readonly className: string;
}) {
  const t = useT();
  const chat = useChat();
  const { client } = chat;
  const isArchived = useChatState((state) => state.rooms.get(entry.roomId)?.archived);
  const navigation = useNavigation();
  const recover = () =>
    chat.attempt(async () => (await loadRecovery()).recoverEntry(chat, navigation, entry));
  return (
    <div className={cx("flex flex-wrap items-center gap-x-1 px-2 pb-1.5 text-fine", className)}>
      <span role="alert" className="me-1 text-danger">
        {describeRefusal(entry.refusal, t)}
      </span>
      <Button kind="quiet" className={SMALL_BUTTON} onClick={() => client.retry(entry.clientId)}>
        {t("message.retry")}
      </Button>
      {entry.content !== "" && !isArchived && (
        <Button kind="quiet" className={SMALL_BUTTON} onClick={recover}>
          {t("message.edit")}
        </Button>
      )}
      <Suspense>
        <DiscardButton clientId={entry.clientId} className={SMALL_BUTTON} />
      </Suspense>
    </div>
  );
}

/** Shows why a message is still waiting. */
export function DiskFullNotice({ className }: { readonly className: string }) {
  const t = useT();
  return (
    <p role="alert" className={cx("px-2 pb-1.5 text-fine text-danger", className)}>
      {t("error.disk_full")}
    </p>
  );
}

const SMALL_BUTTON = "min-h-8 px-2 text-fine max-md:min-h-11";
