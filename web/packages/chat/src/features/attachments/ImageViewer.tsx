import type { Attachment } from "@kodama/client";
import { cx, FileName, focusPage, IconButton, logicalKey, usePortal } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useFormatSize, useT } from "@kodama/ui/i18n";
import * as Dialog from "@radix-ui/react-dialog";
import { ChevronLeft, ChevronRight, Download, X } from "lucide-react";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { FileAnchor } from "./FileAnchor";
import { FileCard } from "./FileCard";
import { FileImage } from "./FileImage";
import { largestImageUrl } from "./imageSources";
import { useFileSource } from "./useFileSource";

const BUTTON = "text-white hover:bg-white/15 hover:text-white";

/** A full-window image viewer that steps through the images of a message. */
export default function ImageViewer({
  images,
  first,
  onClose,
}: {
  readonly images: readonly Attachment[];
  readonly first: Attachment;
  readonly onClose: () => void;
}) {
  const t = useT();
  const [index, setIndex] = useState(() => Math.max(0, images.indexOf(first)));
  const [isLarge, setLarge] = useState(false);
  const [opener] = useState(() => document.activeElement);
  const image = useRef<HTMLButtonElement>(null);
  const file = images[index] ?? first;
  const { width = 1, height = 1 } = file;
  const source = useFileSource(file.fileId);
  const size = useFormatSize();
  const { openLayer } = useNavigation();
  const portal = usePortal();
  // biome-ignore lint/correctness/useExhaustiveDependencies: Back closes it, however often it is drawn
  useEffect(() => openLayer(onClose), []);
  useEffect(() => {
    if (source.hasFailed) {
      // The hidden image may have had the focus, which the arrow keys need.
      image.current?.closest<HTMLElement>("[role=dialog]")?.focus();
    }
  }, [source.hasFailed]);
  const go = (steps: number) => {
    setLarge(false);
    setIndex((now) => Math.min(images.length - 1, Math.max(0, now + steps)));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const key = logicalKey(event);
    if (key === "ArrowLeft" || key === "ArrowRight") {
      go(key === "ArrowLeft" ? -1 : 1);
    }
  };
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal container={portal}>
        <Dialog.Content
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            image.current?.focus();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (opener instanceof HTMLElement && opener.isConnected && opener !== document.body) {
              opener.focus({ preventScroll: true });
            } else {
              focusPage();
            }
          }}
          onKeyDown={onKeyDown}
          className="fade fixed inset-0 z-50 flex flex-col bg-black/90 text-white outline-none"
        >
          <header className="flex items-center gap-1 p-2 ps-4">
            <Dialog.Title className="min-w-0 text-sm font-semibold">
              <FileName name={file.name} />
            </Dialog.Title>
            <span className="flex-1 px-2 text-xs whitespace-nowrap text-white/80">
              {size(file.size)}
            </span>
            {!source.hasFailed && (
              <FileAnchor
                file={file}
                className={cx(
                  "inline-flex size-10 shrink-0 items-center justify-center rounded-lg",
                  BUTTON,
                )}
              >
                <Download size={18} aria-hidden="true" />
              </FileAnchor>
            )}
            <Dialog.Close asChild>
              <IconButton label={t("app.close")} className={BUTTON}>
                <X size={20} aria-hidden="true" />
              </IconButton>
            </Dialog.Close>
          </header>
          <div className="flex min-h-0 flex-1 items-center">
            {images.length > 1 && (
              <IconButton
                label={t("file.before")}
                disabled={index === 0}
                onClick={() => go(-1)}
                className={BUTTON}
              >
                <ChevronLeft size={24} aria-hidden="true" />
              </IconButton>
            )}
            <div className="flex h-full min-w-0 flex-1 overflow-auto [container-type:size]">
              {source.hasFailed && (
                <div className="m-auto max-w-full rounded-lg bg-raise">
                  <FileCard file={file} problem={t("file.noPreview")} />
                </div>
              )}
              <button
                ref={image}
                type="button"
                hidden={source.hasFailed}
                onClick={() => setLarge(!isLarge)}
                aria-label={t(isLarge ? "file.whole" : "file.large")}
                className={cx(
                  "m-auto shrink-0 -outline-offset-3 outline-white",
                  isLarge ? "cursor-zoom-out" : "size-full cursor-zoom-in",
                )}
              >
                <FileImage
                  key={file.fileId}
                  source={source}
                  sources={(url) => ({ src: largestImageUrl(file, url) })}
                  alt={file.name}
                  loading="eager"
                  className={isLarge ? "max-w-none" : "m-auto max-h-[100cqh]"}
                  // The element has the image's shape, so that its background does too.
                  style={isLarge ? {} : { width: `min(100cqw, ${(100 * width) / height}cqh)` }}
                />
              </button>
            </div>
            {images.length > 1 && (
              <IconButton
                label={t("file.after")}
                disabled={index === images.length - 1}
                onClick={() => go(1)}
                className={BUTTON}
              >
                <ChevronRight size={24} aria-hidden="true" />
              </IconButton>
            )}
          </div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
