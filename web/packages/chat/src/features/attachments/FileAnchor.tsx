import type { Attachment } from "@kodama/client";
import { host } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { checkDownload } from "@kodama/ui/requests";
import { type CSSProperties, type MouseEvent, type ReactNode, useState } from "react";
import { useChat } from "../../chat/context";
import { isFresh, useFileLink } from "./fileLinks";

/**
 * Downloads a file, or opens it in a new tab. A download first requests the URL again, because only
 * the server knows whether the URL is still valid and the file still exists.
 */
export function FileAnchor({
  file: { fileId, name },
  opens = false,
  hasText = false,
  ...rest
}: {
  readonly file: Attachment;
  readonly opens?: boolean;
  /** Whether the content is the accessible name, which must include all visible text. */
  readonly hasText?: boolean;
  readonly className?: string;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const [link, renew] = useFileLink(fileId);
  const [isBusy, setBusy] = useState(false);
  // Browsers ignore `download` for another origin, and would replace the page with an image or a text.
  const needsTab = opens || host.origin !== location.origin;
  const target = needsTab ? { target: "_blank", rel: "noreferrer" } : { download: name };
  const follow = async (event: MouseEvent) => {
    // Some browsers open a tab only during the click itself.
    const opensTab = needsTab || event.button === 1 || event.ctrlKey || event.metaKey;
    if (event.button > 1 || (opensTab && isFresh(link))) {
      return;
    }
    event.preventDefault();
    if (isBusy) {
      return;
    }
    setBusy(true);
    const renewed = await renew();
    const blocked = renewed.url !== undefined && (await checkDownload(renewed.url));
    setBusy(false);
    if (blocked) {
      chat.notify(t("file.save.blocked", { name, reason: t(blocked) }));
    } else if (isFresh(renewed)) {
      const anchor = document.createElement("a");
      Object.assign(anchor, { href: renewed.url, ...target });
      anchor.click();
    } else {
      chat.notify(
        t(renewed.status === "deleted" ? "file.save.deleted" : "file.save.failed", { name }),
      );
    }
  };
  if (link.status === "deleted") {
    return <span {...rest} />;
  }
  const props = {
    ...rest,
    "aria-label": hasText ? undefined : t(opens ? "file.open" : "file.save", { name }),
    "aria-busy": isBusy || undefined,
    onClick: follow,
    onAuxClick: follow,
  };
  return isFresh(link) ? (
    <a href={link.url} {...target} {...props} />
  ) : (
    <button type="button" {...props} />
  );
}
