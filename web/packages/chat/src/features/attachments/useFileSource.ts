import type { Attachment } from "@kodama/client";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import type { VoiceFile } from "../voice/useOpusFallback";
import { type FileLink, isFresh, useFileLink } from "./fileLinks";

/** The wait before each reload. After the last one, only a renewal of the URL causes another. */
const RETRY_MS = [0, 3_000, 15_000, 60_000];

/** What an `img`, `video` or `audio` element loads. */
export interface FileSource {
  /** Undefined while there is nothing to load. A renewal does not change a URL that works. */
  readonly url: string | undefined;
  /** Whether to show the fallback. If there is a `url`, the element must load it while hidden. */
  readonly hasFailed: boolean;
  /** Whether `url` has been replaced by a newer one. */
  readonly isOutdated: boolean;
  /** Changes `url` to the newest one. */
  readonly update: () => void;
  /** Ends the fallback without resetting the backoff: the rest of a video may still fail. */
  readonly onOpen: () => void;
  readonly onLoad: () => void;
  readonly onError: () => void;
}

interface State {
  readonly fileId: string;
  readonly url?: string | undefined;
  /** Consecutive errors. The fallback is shown from the second. */
  readonly errors: number;
  readonly isBroken?: boolean;
  /** The link at the time of the last error. The next load waits for a newer one. */
  readonly failedLink?: FileLink;
}

/**
 * Provides a file's URL to a media element. After an error, renews the URL and reloads the element.
 */
export function useFileSource(fileId: string): FileSource {
  const [link, renew] = useFileLink(fileId);
  const [state, setState] = useState<State>({ fileId, errors: 0 });
  const change = (changes: Partial<State>) => setState((before) => ({ ...before, ...changes }));
  const { url, errors, failedLink, isBroken } = state;
  if (state.fileId !== fileId) {
    setState({ fileId, errors: 0 });
  } else if (url === undefined && link.status === "ready" && link !== failedLink && isFresh(link)) {
    change({ url: link.url });
  }
  const retryMs = url === undefined ? RETRY_MS[errors - 1] : undefined;
  const isDeleted = link.status === "deleted";
  useEffect(() => {
    if (retryMs === undefined || isDeleted) {
      return undefined;
    }
    const timer = setTimeout(renew, retryMs);
    return () => clearTimeout(timer);
  }, [retryMs, isDeleted, renew]);
  return {
    url: isDeleted ? undefined : url,
    hasFailed: isDeleted || isBroken === true || (url === undefined && link.status === "failed"),
    isOutdated: link.status === "ready" && link.url !== url,
    update: () => change({ url: link.url }),
    onOpen: () => change({ isBroken: false }),
    onLoad: () => errors > 0 && change({ errors: 0, isBroken: false }),
    onError: () =>
      change({ url: undefined, errors: errors + 1, failedLink: link, isBroken: errors > 0 }),
  };
}

/** Reads through the API, because a file's URL can lead to another origin, which scripts cannot read. */
export function useVoiceFile({ fileId, contentType }: Attachment): VoiceFile {
  const { client } = useChat();
  return { type: contentType, read: (signal) => client.api.files.get(fileId, { signal }) };
}
