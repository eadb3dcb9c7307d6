import { randomUuid } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog, LoadStatus } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { trimContent } from "../../input/content";
import { MessageField } from "../../input/MessageField";
import { Excerpt } from "../Excerpt";
import { useDestinations } from "../useDestinations";
import type { MessageDialogProps } from "./openDialog";

/** Sends a copy of a message to a room or a user, with an optional comment. */
export default function ForwardDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const chat = useChat();
  const maxContent = useChatState((all) => all.maxContent);
  // One ID for all attempts, so that a retry after a lost response sends no second copy.
  const [clientId] = useState(randomUuid);
  const [query, setQuery] = useState("");
  const [chosen, setChosen] = useState<string>();
  const [comment, setComment] = useState("");

  const { destinations, search, isEmpty } = useDestinations(query);
  // A room that the search hides is not a target.
  const target = destinations.find(({ key }) => key === chosen);
  const content = trimContent(comment);
  const isTooLong = [...content].length > maxContent;

  const forward = async () => {
    if (target) {
      const { roomId } = await target.open();
      await chat.client.api.sendMessage(roomId, {
        clientId,
        content,
        forward: { roomId: message.roomId, seq: message.seq },
      });
      chat.notify(t("forward.done", { name: target.title }));
    }
  };

  return (
    <FormDialog
      title={t("forward.title")}
      hint={t("forward.hint")}
      action={t("forward.action")}
      isValid={target !== undefined && !isTooLong}
      isUnsaved={() => content !== ""}
      onSubmit={forward}
      onClose={onClose}
    >
      <p className="flex border-s-3 border-line-strong ps-2.5 text-sm">
        <Excerpt message={message} />
      </p>
      <Field
        type="search"
        autoComplete="off"
        label={t("forward.search")}
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      <fieldset aria-label={t("forward.to")} className="quiet-scroll h-44 min-w-0 overflow-y-auto">
        {destinations.map(({ key, title, user }) => (
          <label
            key={key}
            className="flex min-h-11 items-center gap-3 rounded-lg px-2 text-sm hover:bg-wash md:min-h-9"
          >
            <input
              type="radio"
              name="room"
              checked={key === chosen}
              onChange={() => setChosen(key)}
              className="size-4 shrink-0 accent-(--ink)"
            />
            <bdi translate="no" className="truncate">
              {title}
            </bdi>
            {user && (
              <span
                translate="no"
                className="ms-auto truncate text-xs text-ink-faint"
              >{`@${user.username}`}</span>
            )}
          </label>
        ))}
        <LoadStatus of={search} />
        <p role="status" className="text-sm text-ink-faint">
          {isEmpty ? t("forward.none") : ""}
        </p>
      </fieldset>
      <MessageField
        room={target?.room}
        label={t("forward.comment")}
        text={comment}
        error={isTooLong ? t("forward.tooLong", { max: maxContent }) : undefined}
        onChange={setComment}
      />
    </FormDialog>
  );
}
