import { placementOf } from "../api/messages/placement.js";
import type { Message, Reaction } from "../api/schemas.js";
import { isNoteEdit, mergeInto } from "./note-edit.js";
import { withRequestAction } from "./pending-request.js";
import type { MessageAction, MessageRef, PendingChange, PrivateMessageAction } from "./types.js";

/**
 * Returns whether an action leaves the message unchanged, so that the server publishes no change.
 */
export function isPrivate(deed: MessageAction): deed is PrivateMessageAction {
  return /^(?:(?:un)?(?:save|follow)|markUnread)$/.test(deed.kind);
}

/** Returns whether a restore of the server has given the position of one message to the other. */
export function isReplaced({ messageId }: MessageRef, other: MessageRef): boolean {
  return messageId !== undefined && messageId !== (other.messageId ?? messageId);
}

/** Applies the pending changes of a message in order. It ignores those of other messages. */
export function withChanges(
  message: Message,
  changes: readonly PendingChange[],
  selfId: string,
): Message {
  return changes
    .filter(({ roomId, seq }) => roomId === message.roomId && seq === message.seq)
    .reduce((state, change) => withChange(state, change, selfId), message);
}

function withChange(message: Message, change: PendingChange, selfId: string): Message {
  const { deed, createdAtMs, state } = change;
  if (
    state === "refused" ||
    isPrivate(deed) ||
    isReplaced(change, message) ||
    message.messageType === "deleted" ||
    isApplied(message, deed)
  ) {
    return message;
  }
  const now = new Date(createdAtMs).toISOString();
  switch (deed.kind) {
    case "edit": {
      // The mention ranges and the blocks refer to the old text.
      const { mentions: _, groupMentions: __, blocks: ___, ...rest } = message;
      const note = message.note && { note: { editorId: selfId } };
      const { content } = isNoteEdit(deed) ? mergeInto(message, deed) : deed;
      return { ...rest, ...editedContent(message, content), ...note, editedAt: now };
    }
    case "delete":
      return toTombstone(message);
    case "pin":
      return { ...message, pinnedAt: now };
    case "unpin": {
      const { pinnedAt: _, ...rest } = message;
      return rest;
    }
    case "react":
    case "unreact":
      return { ...message, reactions: applyReaction(message.reactions ?? [], deed, selfId) };
    case "shareAsNote":
      return { ...message, note: {} };
    case "setRequest":
    case "removeRequest":
    case "respondToRequest":
      return withRequestAction(message, deed, selfId, now);
  }
}

/**
 * Returns the content after an edit. A message with only attachments has their names as its
 * content.
 */
function editedContent(
  message: Message,
  content: string,
): Pick<Message, "content" | "messageType"> {
  const { files = [], messageType } = message;
  return leavesOnlyFiles(message, content)
    ? { messageType: "file", content: files.map(({ name }) => name).join("\n") }
    : { messageType: messageType === "file" ? "text" : messageType, content };
}

function leavesOnlyFiles({ files }: Message, content: string): boolean {
  return content === "" && files !== undefined;
}

/** Returns whether a message already reflects an action. */
export function isApplied(
  message: Message,
  deed: Exclude<MessageAction, PrivateMessageAction>,
): boolean {
  const known = "reaction" in deed && message.reactions?.find((one) => isSameReaction(one, deed));
  switch (deed.kind) {
    case "edit":
      return leavesOnlyFiles(message, deed.content)
        ? message.messageType === "file"
        : message.content === deed.content;
    case "delete":
      return message.messageType === "deleted";
    case "pin":
      return message.pinnedAt !== undefined;
    case "unpin":
      return message.pinnedAt === undefined;
    case "react":
      return known ? known.mine === true : false;
    case "unreact":
      // If `mine` is absent, the reaction may still be the user's.
      return known ? known.mine === false : true;
    case "shareAsNote":
      return message.note !== undefined;
    case "removeRequest":
      return message.request === undefined;
    case "setRequest":
    case "respondToRequest":
      return false; // The HTTP response has the message, and ends the change.
  }
}

/** Returns whether the later of two actions on one message makes the earlier one obsolete. */
export function supersedes(later: MessageAction, earlier: MessageAction): boolean {
  if (isPrivate(later) || isPrivate(earlier)) {
    return later.kind.replace(/^un/, "") === earlier.kind.replace(/^un/, "");
  }
  if (later.kind === "delete") {
    return true;
  }
  if ("reaction" in later && "reaction" in earlier) {
    return isSameReaction(later, earlier);
  }
  if (later.kind === "setRequest" || later.kind === "removeRequest") {
    return false; // A response or a change of kind between the two depends on the earlier one.
  }
  const isPin = (deed: MessageAction) => deed.kind === "pin" || deed.kind === "unpin";
  return later.kind === earlier.kind || (isPin(later) && isPin(earlier));
}

/** Returns the placeholder for a deleted message. */
function toTombstone(message: Message): Message {
  const { roomId, seq, messageId, userId, clientId, timestamp, rev, replies } = message;
  const { threadSeq, inRoom } = message;
  return {
    ...{ roomId, seq, messageId, userId, clientId, timestamp },
    ...placementOf({ threadSeq, inRoom }),
    ...(replies && { replies }),
    ...(rev !== undefined && { rev }),
    content: "—",
    messageType: "deleted",
  };
}

function applyReaction(
  reactions: readonly Reaction[],
  deed: Extract<MessageAction, { reaction: string }>,
  selfId: string,
): readonly Reaction[] {
  const known = reactions.find((one) => isSameReaction(one, deed));
  const others = known?.userIds.filter((userId) => userId !== selfId) ?? [];
  if (deed.kind === "unreact") {
    return reactions
      .map((one) =>
        one === known ? { ...one, count: one.count - 1, userIds: others, mine: false } : one,
      )
      .filter(({ count }) => count > 0);
  }
  const userIds = [selfId, ...others].slice(0, 3);
  const next = { reaction: deed.reaction, count: (known?.count ?? 0) + 1, userIds, mine: true };
  return known
    ? reactions.map((one) => (one === known ? { ...next, reaction: one.reaction } : one))
    : [...reactions, next];
}

type HasReaction = { readonly reaction: string };

/** Compares reactions without the emoji variation selector, which the server may add or remove. */
function isSameReaction(one: HasReaction, other: HasReaction): boolean {
  const normalize = ({ reaction }: HasReaction) =>
    reaction.normalize("NFC").replaceAll("\ufe0f", "");
  return normalize(one) === normalize(other);
}
