import type { Attachment, BlockElement } from "@kodama/client";
import { cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { onReconnect } from "@kodama/ui/requests";
import { ImageOff } from "lucide-react";
import { createContext, useContext, useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { useFileLink } from "../attachments/fileLinks";
import { useFileSource } from "../attachments/useFileSource";
import { useMessageImage } from "../attachments/useMessageImage";

/** Fixed, so that the timeline does not move when an image loads or fails. */
const FRAMES = {
  icon: "size-5 rounded",
  thumbnail: "size-18 rounded-lg",
  large: "h-44 w-md max-w-full rounded-lg md:h-60",
} as const;

const RETRY_MS = 5_000;
const SERVER_PATH = /^\/\w/;

/** The attachments of the message that contains the blocks. */
export const MessageFilesContext = createContext<readonly Attachment[] | undefined>(undefined);

interface ImageProps {
  readonly image: BlockElement;
  readonly size: keyof typeof FRAMES;
}

/** Displays the server's copy of an image, or its alternative text. It never loads another URL. */
export function BlockImage(props: ImageProps) {
  const file = useContext(MessageFilesContext)?.find(({ fileId }) => fileId === props.image.fileId);
  return file ? <AttachedImage {...props} fileId={file.fileId} /> : <SignedImage {...props} />;
}

/** Loads a file of the message with the reader's own link. */
function AttachedImage({ fileId, ...props }: ImageProps & { readonly fileId: string }) {
  const [link] = useFileLink(fileId);
  const { url, hasFailed, onLoad, onError } = useFileSource(fileId);
  return (
    <Frame
      {...props}
      src={url}
      href={link.url}
      hasFailed={hasFailed && !url}
      onLoad={onLoad}
      onError={onError}
    />
  );
}

function SignedImage(props: ImageProps) {
  const { url, renew } = useMessageImage(props.image.url ?? "");
  const { baseUrl } = useChat().client.api;
  const [failedUrl, setFailedUrl] = useState<string>();
  useEffect(() => onReconnect(() => setFailedUrl(undefined)), []);
  // The server rejects requests while too many wait for a download.
  const [retriedUrl, setRetriedUrl] = useState<string>();
  useEffect(() => {
    if (failedUrl === undefined || failedUrl === retriedUrl) {
      return;
    }
    const timer = setTimeout(() => {
      setRetriedUrl(failedUrl);
      setFailedUrl(undefined);
    }, RETRY_MS);
    return () => clearTimeout(timer);
  }, [failedUrl, retriedUrl]);
  return (
    <Frame
      {...props}
      src={baseUrl + url}
      href={baseUrl + url}
      hasFailed={url === failedUrl}
      onError={() => void renew().then((isNew) => isNew || setFailedUrl(url))}
    />
  );
}

function Frame({
  image: { url = "", alt },
  size,
  src,
  href,
  hasFailed,
  ...events
}: ImageProps & {
  readonly src: string | undefined;
  readonly href: string | undefined;
  readonly hasFailed: boolean;
  readonly onLoad?: () => void;
  readonly onError: () => void;
}) {
  const t = useT();
  const name = alt?.trim() || t("blocks.image");
  const frame = "flex shrink-0 items-center justify-center overflow-hidden";
  const hasUrl = SERVER_PATH.test(url);
  if (!hasUrl || hasFailed) {
    const label = t("blocks.imageUnavailable", { name });
    return (
      <span
        role="img"
        aria-label={label}
        title={label}
        className={cx(
          frame,
          "gap-2 bg-wash text-fine text-ink-soft",
          size === "large" && "px-3",
          size === "large" && !hasUrl ? "w-fit rounded-lg py-2" : FRAMES[size],
        )}
      >
        <ImageOff size={size === "icon" ? 12 : 18} aria-hidden="true" className="shrink-0" />
        {size === "large" && <span className="line-clamp-4">{label}</span>}
      </span>
    );
  }
  const image = src && (
    <img
      src={src}
      alt={name}
      title={alt}
      loading="lazy"
      {...events}
      // Charts with a transparent background assume a light page.
      className={cx("max-h-full max-w-full", size === "large" && "bg-white")}
    />
  );
  return size === "icon" ? (
    <span className={cx(frame, FRAMES.icon)}>{image}</span>
  ) : (
    <a
      href={href}
      target="_blank"
      rel="noopener noreferrer"
      className={cx(frame, FRAMES[size], "bg-wash")}
    >
      {image}
    </a>
  );
}
