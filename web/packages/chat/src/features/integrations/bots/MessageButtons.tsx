import type { BotResponse, Message, PressOptions } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useChat, useChatState } from "../../../chat/context";
import { ActionArea } from "./ActionArea";
import { BotButton } from "./BotButton";
import { useBotActions } from "./botActions";

/** The buttons of a stored message without blocks. */
export default function MessageButtons({ message }: { readonly message: Message }) {
  const { api } = useChat().client;
  const { roomId, seq, messageId, buttons } = message;
  return (
    <BotButtons
      roomId={roomId}
      messageId={messageId}
      buttons={buttons}
      onPress={(id, options) => api.bots.press(roomId, seq, id, { ...options, messageId })}
    />
  );
}

/** The buttons of a stored or ephemeral message, and the bot's response to a press. */
export function BotButtons({
  roomId,
  messageId,
  buttons = [],
  onPress,
}: {
  readonly roomId: string;
  readonly messageId: string;
  readonly buttons: Message["buttons"];
  readonly onPress: (id: string, options: PressOptions) => Promise<BotResponse>;
}) {
  const t = useT();
  const actions = useBotActions(messageId);
  const isArchived = useChatState(({ rooms }) => rooms.get(roomId)?.archived);
  const press = (id: string, options: PressOptions) => {
    const submit = async () => {
      const response = await onPress(id, { ...options, tabId: tabId() });
      if (!response.confirmation) {
        return actions.showResponse(response);
      }
      const { title = "", text = "", danger } = response.confirmation;
      const { confirmLabel: confirm = "", cancelLabel: deny = "" } = response.confirmation;
      actions.confirm({ title, text: { text, markdown: true }, confirm, deny, danger }, () =>
        press(id, {}),
      );
    };
    actions.send({ id, isPress: true, submit });
  };
  return (
    <ActionArea actions={actions} className="print:hidden">
      {buttons.length > 0 && (
        <fieldset
          aria-label={t("bots.buttons")}
          disabled={isArchived}
          className="flex min-w-0 flex-wrap gap-1.5 pt-1.5 pb-0.5"
        >
          {buttons.map((button) => (
            <BotButton
              key={button.id}
              button={button}
              actions={actions}
              onClick={() => press(button.id, { askConfirmation: true })}
            >
              <bdi className="wrap-anywhere">{button.label}</bdi>
            </BotButton>
          ))}
        </fieldset>
      )}
    </ActionArea>
  );
}
