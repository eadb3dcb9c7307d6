import type { Message } from "@kodama/client";
import { useState } from "react";
import { useChat } from "../../../chat/context";
import { hostOf } from "../../../content/parts";
import { useMessageImage } from "../../attachments/useMessageImage";

/** A preview of a web page or an image. Its height does not depend on the image, which loads later. */
export function LinkPreview({ link }: { readonly link: NonNullable<Message["links"]>[number] }) {
  const { baseUrl } = useChat().client.api;
  const [failedUrl, setFailedUrl] = useState<string>();
  const { url, title, description, site } = link;
  const { url: imageUrl, renew } = useMessageImage(link.imageUrl ?? "");
  const host = hostOf(url);
  if (!host) {
    return null;
  }
  // The host comes first, because a page can claim any site name.
  const source = [...new Set([host, site])].filter(Boolean).join(" · ");
  const isImage = !title && !description && imageUrl !== "";
  return (
    <a
      href={url}
      title={url}
      target="_blank"
      rel="noopener noreferrer nofollow"
      className={`flex overflow-hidden rounded-lg border border-line bg-raise hover:border-line-strong ${isImage ? "h-60 max-w-90 flex-col-reverse" : description ? "h-24" : "h-15"}`}
    >
      <span className="flex min-w-0 flex-1 flex-col justify-center px-3">
        <span translate="no" className="truncate text-xs text-ink-faint">
          {source}
        </span>
        <span dir="auto" className="truncate text-sm font-semibold">
          {title ?? url}
        </span>
        <span dir="auto" className="line-clamp-2 text-fine leading-4.5 wrap-anywhere text-ink-soft">
          {description}
        </span>
      </span>
      {imageUrl !== "" && imageUrl !== failedUrl && (
        <img
          src={imageUrl.startsWith("/") ? baseUrl + imageUrl : imageUrl}
          alt=""
          loading="lazy"
          onError={() => void renew().then((isNew) => isNew || setFailedUrl(imageUrl))}
          className={isImage ? "h-46 bg-wash object-scale-down" : "w-24 shrink-0 object-cover"}
        />
      )}
    </a>
  );
}
