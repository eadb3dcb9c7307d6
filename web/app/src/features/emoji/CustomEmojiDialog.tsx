import { useChat, useChatState } from "@kodama/chat";
import {
  fetchCustomEmoji,
  findEmojiByName,
  loadEmoji,
  reloadCustomEmoji,
  useCustomEmoji,
} from "@kodama/chat/emoji";
import { type CustomEmoji, ProblemError } from "@kodama/client";
import { Button, cx, Dialog, DialogBody, ErrorNotice, Field, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import {
  ConfirmDialog,
  LoadStatus,
  type PolicyReason,
  policyReasonOf,
  useAction,
  useLoad,
} from "@kodama/ui/requests";
import { ImagePlus, Trash2 } from "lucide-react";
import { type DragEvent, type FormEvent, useEffect, useRef, useState } from "react";

const MAX_BYTES = 256 * 1024;
const NAME_PATTERN = /^(?=.*\p{L})[\p{L}\p{M}\p{N}_+-]{2,30}$/u;

/** A dialog for adding custom emoji and removing those the user has permission to remove. */
export default function CustomEmojiDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const loaded = useLoad(() => fetchCustomEmoji(chat), [chat]);
  const { byName } = useCustomEmoji(false);
  return (
    <Dialog open onClose={onClose} title={t("emoji.title")} hint={t("emoji.hint")}>
      <DialogBody>
        <NewEmoji taken={byName} />
        <LoadStatus of={loaded} quiet />
        <ul className="my-3 divide-y divide-line border-t border-line">
          {[...byName.values()].map((emoji) => (
            <Row key={emoji.name} emoji={emoji} />
          ))}
        </ul>
      </DialogBody>
    </Dialog>
  );
}

function NewEmoji({ taken }: { readonly taken: ReadonlyMap<string, CustomEmoji> }) {
  const t = useT();
  const chat = useChat();
  const { value: all = [] } = useLoad(() => loadEmoji("en"), []);
  const [image, setImage] = useState<File | null>(null);
  const [typed, setTyped] = useState("");
  const [failure, setFailure] = useState<"emoji.large" | "emoji.unreadable" | PolicyReason | null>(
    null,
  );
  const adding = useAction();

  const name = typed
    .normalize("NFKC")
    .trim()
    .toLowerCase()
    .replace(/^:(.*):$/u, "$1");
  const other = NAME_PATTERN.test(name) ? findEmojiByName(all, name) : undefined;
  const wrong =
    name !== "" && !NAME_PATTERN.test(name)
      ? t("emoji.name.form")
      : other
        ? t("emoji.name.other", { sign: other.glyph })
        : taken.has(name)
          ? t("emoji.name.taken")
          : undefined;
  const choose = (file: File | undefined) => {
    if (file) {
      adding.clear();
      setFailure(file.size > MAX_BYTES ? "emoji.large" : null);
      setImage(file.size > MAX_BYTES ? null : file);
      setTyped((before) => before || nameOf(file));
    }
  };
  const add = async (event: FormEvent) => {
    event.preventDefault();
    if (image === null || name === "" || wrong !== undefined) {
      return;
    }
    const done = await adding.run(async () => {
      try {
        await chat.client.api.emoji.put(name, image);
        await reloadCustomEmoji(chat);
      } catch (error) {
        const isImage = error instanceof ProblemError && error.code === "invalid";
        const isLarge = error instanceof ProblemError && error.status === 413;
        const reason = policyReasonOf(error);
        if (!reason && !isImage && !isLarge) {
          throw error;
        }
        setImage(null);
        setFailure(reason ?? (isImage ? "emoji.unreadable" : "emoji.large"));
      }
    });
    if (done && failure === null) {
      setImage(null);
      setTyped("");
    }
  };
  return (
    <form onSubmit={(event) => void add(event)} noValidate className="space-y-3">
      <div className="flex items-start gap-3">
        <ImageDropZone image={image} onChoose={choose} />
        <Field
          label={t("emoji.name")}
          hint={t("emoji.name.hint")}
          error={wrong}
          value={typed}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setTyped(event.target.value)}
          className="min-w-0 flex-1"
        />
      </div>
      {failure !== null && <ErrorNotice>{t(failure)}</ErrorNotice>}
      {adding.error !== null && <ErrorNotice>{adding.error}</ErrorNotice>}
      <Button
        kind="primary"
        type="submit"
        busy={adding.busy}
        disabled={image === null || name === "" || wrong !== undefined}
        className="w-full"
      >
        {t("emoji.add")}
      </Button>
    </form>
  );
}

/** Derives a valid emoji name from a file name. */
function nameOf({ name }: File): string {
  return name
    .replace(/\.[^.]*$/, "")
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}_+-]+/gu, "_")
    .slice(0, 30);
}

/** An image picker and drop zone. */
function ImageDropZone({
  image,
  onChoose,
}: {
  readonly image: File | null;
  readonly onChoose: (file: File | undefined) => void;
}) {
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const [url, setUrl] = useState<string | null>(null);
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const created = image && URL.createObjectURL(image);
    setUrl(created);
    return () => {
      if (created) {
        URL.revokeObjectURL(created);
      }
    };
  }, [image]);
  const over = (event: DragEvent, isHere: boolean) => {
    event.preventDefault();
    setOver(isHere);
  };
  return (
    <>
      <button
        type="button"
        aria-label={t("emoji.choose")}
        title={t("emoji.choose")}
        onClick={() => input.current?.click()}
        onDragOver={(event) => over(event, true)}
        onDragLeave={(event) => over(event, false)}
        onDrop={(event) => {
          over(event, false);
          onChoose(event.dataTransfer.files[0]);
        }}
        className={cx(
          "mt-6.5 flex size-16 shrink-0 items-center justify-center rounded-xl border border-dashed text-ink-soft hover:bg-hover",
          isOver ? "border-ink bg-press" : "border-edge",
        )}
      >
        {url ? (
          <img src={url} alt="" className="size-10 object-contain" />
        ) : (
          <ImagePlus size={22} aria-hidden="true" />
        )}
      </button>
      <input
        ref={input}
        type="file"
        accept="image/png,image/gif,image/webp,image/jpeg"
        hidden
        aria-label={t("emoji.choose")}
        onChange={({ target }) => {
          onChoose(target.files?.[0]);
          target.value = ""; // Allows selecting the same file again.
        }}
      />
    </>
  );
}

function Row({ emoji }: { readonly emoji: CustomEmoji }) {
  const t = useT();
  const chat = useChat();
  const [isAsking, setAsking] = useState(false);
  const self = useChatState((state) => state.self);
  const { mayAdd } = useCustomEmoji(false);
  const { name, url, userId } = emoji;
  const remove = async () => {
    await chat.client.api.emoji.remove(name);
    await reloadCustomEmoji(chat);
  };
  return (
    <li>
      <div className="flex min-h-12 items-center gap-3">
        <img
          src={`${chat.client.api.baseUrl}${url}`}
          alt=""
          loading="lazy"
          className="size-8 object-contain"
        />
        <span translate="no" className="min-w-0 flex-1 truncate">{`:${name}:`}</span>
        {(self.admin === true || (mayAdd && userId === self.userId)) && (
          <IconButton label={t("emoji.remove", { name })} onClick={() => setAsking(true)}>
            <Trash2 size={17} aria-hidden="true" />
          </IconButton>
        )}
      </div>
      {isAsking && (
        <ConfirmDialog
          title={t("confirm.remove", { name: `:${name}:` })}
          hint={t("emoji.remove.hint")}
          action={t("mcp.remove")}
          onConfirm={remove}
          onClose={() => setAsking(false)}
        />
      )}
    </li>
  );
}
