import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useLayoutEffect, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { Markdown } from "../../markdown/Markdown";
import { sendQueueOf, uploadsOf } from "../attachments/plugin";
import { type QueuedMessage, textOf } from "../attachments/queuedMessages";
import type { Upload } from "../attachments/uploadBatch";
import ComposerFiles from "./ComposerFiles";

/** The messages of a room or thread that wait for an upload, or whose upload has failed. */
export default function QueuedList({ messages }: { readonly messages: readonly QueuedMessage[] }) {
  const t = useT();
  const list = useRef<HTMLOListElement>(null);
  const lastId = messages.at(-1)?.clientId;
  // biome-ignore lint/correctness/useExhaustiveDependencies: shows each added message
  useLayoutEffect(() => {
    if (list.current) {
      list.current.scrollTop = list.current.scrollHeight;
    }
  }, [lastId]);
  const focusInput = () =>
    list.current?.parentElement
      ?.querySelector<HTMLElement>("[data-composer] [data-message-input]")
      ?.focus();
  return (
    <ol
      ref={list}
      aria-label={t("message.queued")}
      className="quiet-scroll mx-auto max-h-[35dvh] w-full max-w-column shrink-0 space-y-1 overflow-y-auto px-3 pb-1.5 md:px-4 print:hidden"
    >
      {messages.map((message) => (
        <Item key={message.clientId} message={message} onAction={focusInput} />
      ))}
    </ol>
  );
}

function Item({
  message,
  onAction,
}: {
  readonly message: QueuedMessage;
  /** Called before an action removes the button that has the focus. */
  readonly onAction: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const queue = sendQueueOf(chat);
  const { clientId, draftKey, content, options, files } = message;
  const isFailed = message.state === "failed";
  const batch = useStore(uploadsOf(chat).batches, (batches) => batches.get(draftKey));
  const uploads = files.map(
    ({ id, name, attachment }): Upload =>
      batch?.uploads.find((upload) => upload.id === id) ?? {
        id,
        file: new File([], name),
        sentBytes: 0,
        ...(attachment ? { attachment } : isFailed && { failure: "lost" }),
      },
  );
  const text = textOf(content, options);
  const act = (action: () => void) => {
    onAction();
    action();
  };
  const isUploading = uploads.some(({ attachment }) => !attachment);
  return (
    <li className="rounded-xl border border-line bg-raise">
      {text && (
        <div dir={textDirection(text)} data-prose className="px-3 pt-2 text-sm wrap-anywhere">
          <Markdown source={text} />
        </div>
      )}
      {uploads.length > 0 && (
        <ComposerFiles
          uploads={uploads}
          onRemove={({ id }) => act(() => queue.restore(clientId, id))}
        />
      )}
      <div className="flex flex-wrap items-center ps-3 pe-1 text-xs">
        <span role="status" className={`me-auto ${isFailed ? "text-danger" : "text-ink-soft"}`}>
          {t(isFailed ? "message.refused" : isUploading ? "composer.waiting" : "message.queued")}
        </span>
        {isFailed && uploads.every(({ failure }) => failure !== "lost") && (
          <Button kind="quiet" size="small" onClick={() => act(() => queue.retry(message))}>
            {t("message.retry")}
          </Button>
        )}
        <Button kind="quiet" size="small" onClick={() => act(() => queue.restore(clientId))}>
          {t("unsent.move")}
        </Button>
      </div>
    </li>
  );
}
