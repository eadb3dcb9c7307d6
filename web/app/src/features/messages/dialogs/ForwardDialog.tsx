import { type Room, randomUuid } from "@kodama/client";
import { useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { nameOf, roomName } from "../../../chat/store/names";
import { byActivity } from "../../../chat/store/rooms";
import type { ChatState } from "../../../chat/store/store";
import { type Translate, useT } from "../../../i18n/i18n";
import { FormDialog } from "../../../requests/FormDialog";
import { matchRank } from "../../../text/fold";
import { Field } from "../../../ui/Field";
import { TextAreaField } from "../../../ui/TextAreaField";
import { sanitizeText } from "../../drafts/sanitize";
import { Excerpt } from "../Excerpt";
import { canPost } from "../permissions";
import type { MessageDialogProps } from "./openDialog";

/** The number of rooms listed at once. The search finds the others. */
const MAX_LISTED = 50;

/** Sends a copy of a message to another room, with an optional comment. */
export default function ForwardDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const chat = useChat();
  const state = useChatState((all) => all);
  // The order is fixed, so that a new message does not move a room under the pointer.
  const [rooms] = useState(() => byActivity(state.rooms).filter((room) => canPost(chat, room)));
  // One ID for all attempts, so that a retry after a lost response sends no second copy.
  const [clientId] = useState(randomUuid);
  const [query, setQuery] = useState("");
  const [roomId, setRoomId] = useState<string>();
  const [comment, setComment] = useState("");

  const listed = rooms
    .map((room) => ({ room, title: titleOf(room, state, t) }))
    .filter(
      ({ room, title }) =>
        matchRank(`${title} ${room.peer?.username ?? ""}`, query.trim()) !== undefined,
    )
    .slice(0, MAX_LISTED);
  // A room that the search hides is not a target.
  const target = listed.find(({ room }) => room.roomId === roomId);
  const content = sanitizeText(comment).trim();
  const isTooLong = [...content].length > state.maxContent;

  const forward = async () => {
    if (target) {
      await chat.client.api.sendMessage(target.room.roomId, {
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
      onSubmit={forward}
      onClose={onClose}
    >
      <p className="flex border-l-3 border-line-strong pl-2.5 text-sm">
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
        {listed.map(({ room, title }) => (
          <label
            key={room.roomId}
            className="flex min-h-11 items-center gap-3 rounded-lg px-2 text-sm hover:bg-wash md:min-h-9"
          >
            <input
              type="radio"
              name="room"
              checked={room.roomId === roomId}
              onChange={() => setRoomId(room.roomId)}
              className="size-4 shrink-0 accent-(--ink)"
            />
            <bdi translate="no" className="truncate">
              {title}
            </bdi>
          </label>
        ))}
        <p role="status" className="text-sm text-ink-faint">
          {listed.length === 0 ? t("forward.none") : ""}
        </p>
      </fieldset>
      <TextAreaField
        rows={2}
        label={t("forward.comment")}
        value={comment}
        error={isTooLong ? t("forward.tooLong", { max: state.maxContent }) : undefined}
        onChange={(event) => setComment(event.target.value)}
      />
    </FormDialog>
  );
}

function titleOf(room: Room, state: ChatState, t: Translate): string {
  const members =
    state.members.get(room.roomId)?.byId.keys() ?? state.groupMembers.get(room.roomId) ?? [];
  const others = (room.name === null ? [...members] : [])
    .filter((userId) => userId !== state.self.userId)
    .map((userId) => nameOf(state, userId) ?? "…");
  const name = (room.peer && nameOf(state, room.peer.userId)) ?? roomName(room, t, others);
  return room.roomType === "channel" ? `#${name}` : name;
}
