import type { BlockElement } from "@kodama/client";
import { ImageOff } from "lucide-react";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { onReconnect } from "../../requests/reconnects";
import { cx } from "../../ui/classes";

/** Fixed, so that the timeline does not move when an image loads or fails. */
const FRAMES = {
  icon: "size-5 rounded",
  thumbnail: "size-18 rounded-lg",
  large: "h-44 w-md max-w-full rounded-lg md:h-60",
} as const;

const RETRY_MS = 5_000;
const SERVER_PATH = /^\/\w/;

/** Displays the server's copy of an image, or its alternative text. It never loads another URL. */
export function BlockImage({
  image: { url = "", alt },
  size,
}: {
  readonly image: BlockElement;
  readonly size: keyof typeof FRAMES;
}) {
  const t = useT();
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
  const name = alt?.trim() || t("blocks.image");
  const frame = "flex shrink-0 items-center justify-center overflow-hidden";
  const hasUrl = SERVER_PATH.test(url);
  if (!hasUrl || url === failedUrl) {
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
  const image = (
    <img
      src={baseUrl + url}
      alt={name}
      title={alt}
      loading="lazy"
      onError={() => setFailedUrl(url)}
      // Charts with a transparent background assume a light page.
      className={cx("max-h-full max-w-full", size === "large" && "bg-white")}
    />
  );
  return size === "icon" ? (
    <span className={cx(frame, FRAMES.icon)}>{image}</span>
  ) : (
    <a
      href={baseUrl + url}
      target="_blank"
      rel="noopener noreferrer"
      className={cx(frame, FRAMES[size], "bg-wash")}
    >
      {image}
    </a>
  );
}
