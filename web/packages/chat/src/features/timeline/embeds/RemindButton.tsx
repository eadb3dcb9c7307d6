import { type Message, ProblemError } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { describeError, useAction } from "@kodama/ui/requests";
import { useChat, useChatState } from "../../../chat/context";

/** A shorter wait is the general rate limit, not the daily one. */
const DAILY_LIMIT_MS = 60_000;

/** Whether the user made a request, wrote its message, or administers its room. */
export function useOwnsRequest({ roomId, userId, request }: Message): boolean {
  return useChatState(({ self, rooms }) => {
    const room = rooms.get(roomId);
    const isAdmin = room?.roomType !== "direct" && /admin|owner/.test(room?.role ?? "");
    return isAdmin || self.userId === userId || self.userId === request?.requesterId;
  });
}

/** Notifies the users who have not responded to a request, or have not confirmed a message. */
export function RemindButton({ message }: { readonly message: Message }) {
  const t = useT();
  const dates = useDates();
  const chat = useChat();
  const { run, busy } = useAction();
  const { roomId, seq, messageId } = message;
  const remind = async () => {
    try {
      const { count } = await chat.client.api.remindNonResponders(roomId, seq, { messageId });
      chat.notify(count > 0 ? t("request.reminded", { count }) : t("request.reminded.none"));
    } catch (error) {
      const waitMs = (error instanceof ProblemError && error.retryAfterMs) || 0;
      chat.notify(
        waitMs > DAILY_LIMIT_MS
          ? t("request.reminded.already", { when: dates.dateTime(new Date(Date.now() + waitMs)) })
          : describeError(error, t),
      );
    }
  };
  return (
    <Button
      kind="quiet"
      size="small"
      title={t("request.remind.hint")}
      busy={busy}
      onClick={() => void run(remind)}
    >
      {t("request.remind")}
    </Button>
  );
}
