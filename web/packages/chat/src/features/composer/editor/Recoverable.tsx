import type { Message } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { HiddenContext, retryLoad } from "@kodama/ui/browser";
import { lazy, type ReactNode, Suspense, useContext, useSyncExternalStore } from "react";
import { useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { queuedOf } from "../../attachments/plugin";
import { editDraftKey, useEditing } from "../../drafts/editing";
import { useReplacedTexts } from "../../drafts/hooks";
import { draftsOf } from "../../drafts/plugin";

/** Loads the editor and the components that recover unsent text. They are one script. */
export const loadRecovery = () => import("./recovery");

const MessageEdit = lazyComponent(async () => ({ default: (await loadRecovery()).MessageEdit }), {
  lazyTexts: false,
});
// The user did not ask for the banner, so a failure to load it must not reload the page.
const UnsentBanner = lazy(async () => ({
  default: (await retryLoad(loadRecovery)).UnsentBanner,
}));

const isRejected = ({ state }: { readonly state: string }) => state === "refused";

/** Wraps the text of a message. Adds the editor, or an unsaved or rejected edit, if there is one. */
export function Editable({
  message,
  children,
}: {
  readonly message: Message;
  readonly children: ReactNode;
}) {
  const chat = useChat();
  const { client } = chat;
  const drafts = draftsOf(chat);
  const { pending } = client.changes;
  const isOwn = message.userId === client.userId;
  const editing = useEditing(message.messageId);
  const hasDraft = useSyncExternalStore(
    drafts.subscribe,
    () => isOwn && drafts.get(editDraftKey(message)) !== "",
  );
  const refused = useSyncExternalStore(pending.subscribe, () =>
    pending
      .get()
      .findLast(
        (change) =>
          isRejected(change) && change.seq === message.seq && change.roomId === message.roomId,
      ),
  );
  const isHidden = useContext(HiddenContext);
  return isOwn && (editing || hasDraft || refused) && !isHidden ? (
    <Suspense fallback={children}>
      <MessageEdit message={message} editing={editing} refused={refused}>
        {children}
      </MessageEdit>
    </Suspense>
  ) : (
    children
  );
}

/** Loads the banner for unsent text as soon as there is a draft or a rejection. */
export function LazyUnsentBanner() {
  const chat = useChat();
  const { client } = chat;
  const drafts = draftsOf(chat);
  const { outbox, changes } = client;
  const sources = [
    useReplacedTexts().length > 0,
    useStore(queuedOf(chat).store, (queued) => queued.some(({ state }) => state === "failed")),
    useSyncExternalStore(drafts.subscribe, () => drafts.keys().length > 0),
    useSyncExternalStore(outbox.subscribe, () => outbox.get().some(isRejected)),
    useSyncExternalStore(changes.pending.subscribe, () => changes.pending.get().some(isRejected)),
  ];
  return <Suspense>{sources.includes(true) && <UnsentBanner />}</Suspense>;
}
