import type { Attachment } from "@kodama/client";
import { cx, IconButton, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Eye } from "lucide-react";
import { Suspense, useState } from "react";
import { isVoiceMessage } from "../../content/voiceMessage";
import { FileAnchor } from "./FileAnchor";
import { FileCard } from "./FileCard";
import { FileImage } from "./FileImage";
import {
  columnsFor,
  displaySize,
  isDocument,
  isImage,
  MAX_WIDTH,
  MIN_SIDE,
  pageSize,
} from "./imageSize";
import { largestImageUrl, thumbnailSources } from "./imageSources";
import { playerHeight } from "./playerSize";
import { useFileSource } from "./useFileSource";

const ImageViewer = lazyComponent(() => import("./ImageViewer"));
const PlayerSlot = lazyComponent(() => import("./PlayerSlot"));
const TextPreview = lazyComponent(() => import("./TextPreview"));
const Transcript = lazyComponent(() => import("./Transcript"));

const FRAME = "max-w-full overflow-hidden rounded-lg border border-line";

/**
 * The files of a message: images, players, the first page of a PDF, and a card for every other file.
 * Several images form a grid of squares.
 */
export default function Attachments({
  files,
  roomId,
}: {
  readonly files: readonly Attachment[];
  /** The room of the message, once it is stored. */
  readonly roomId?: string | undefined;
}) {
  const [shown, setShown] = useState<Attachment | null>(null);
  const tiles = files.filter(isTile);
  const isGallery = tiles.length > 1;
  const below = isGallery ? files.filter((file) => !isTile(file)) : files;
  return (
    <>
      {isGallery && (
        <ul
          className="grid max-w-full gap-2 pt-2"
          style={{
            width: MAX_WIDTH,
            gridTemplateColumns: `repeat(${columnsFor(tiles.length)}, minmax(0, 1fr))`,
          }}
        >
          {tiles.map((file) => (
            <ImageThumbnail key={file.fileId} file={file} isSquare onShow={setShown} />
          ))}
        </ul>
      )}
      <ul className="flex flex-col items-start gap-2 pt-2 empty:hidden">
        {below.map((file) =>
          isImage(file) ? (
            <ImageThumbnail key={file.fileId} file={file} onShow={setShown} />
          ) : (
            <li key={file.fileId} className="max-w-full">
              {/^(video|audio)\//.test(file.contentType) ? (
                <Suspense fallback={<div style={{ height: playerHeight(file) }} />}>
                  <PlayerSlot file={file} />
                </Suspense>
              ) : isDocument(file) ? (
                <PdfThumbnail file={file} />
              ) : isText(file) ? (
                <TextCard file={file} />
              ) : (
                <FileCard file={file} />
              )}
              {roomId && isVoiceMessage(file) && (
                <Suspense>
                  <Transcript fileId={file.fileId} roomId={roomId} />
                </Suspense>
              )}
            </li>
          ),
        )}
      </ul>
      {shown && (
        <Suspense>
          <ImageViewer
            images={files.filter(isImage)}
            first={shown}
            onClose={() => setShown(null)}
          />
        </Suspense>
      )}
    </>
  );
}

/** A thumbnail that opens the viewer. An image that fails or is too thin to recognize has a card. */
function ImageThumbnail({
  file,
  isSquare = false,
  onShow,
}: {
  readonly file: Attachment;
  readonly isSquare?: boolean;
  readonly onShow: (file: Attachment) => void;
}) {
  const t = useT();
  const source = useFileSource(file.fileId);
  const { hasFailed } = source;
  const size = isSquare ? null : displaySize(file);
  return (
    <li className={cx("flex max-w-full flex-col gap-2", hasFailed && "col-span-full")}>
      <button
        type="button"
        hidden={hasFailed}
        onClick={() => onShow(file)}
        aria-label={t("file.show", { name: file.name })}
        className={cx(FRAME, "bg-wash")}
        style={
          size
            ? { width: size.width, aspectRatio: `${size.width} / ${size.height}` }
            : { width: "100%", aspectRatio: 1 }
        }
      >
        <FileImage
          source={source}
          // The server has decoded every image that has a thumbnail. It needs an optional program for AVIF.
          verifies={file.preview === undefined && file.contentType !== "image/avif"}
          sources={(url) => ({ ...thumbnailSources(file, url), src: largestImageUrl(file, url) })}
          className={cx("size-full object-cover", isSliver(file) && "object-top-left")}
        />
      </button>
      {(hasFailed || isSliver(file)) && (
        <FileCard file={file} problem={hasFailed && t("file.noPreview")} />
      )}
    </li>
  );
}

/** The first page of a PDF, which opens the file, above its card. */
function PdfThumbnail({ file }: { readonly file: Attachment }) {
  const source = useFileSource(file.fileId);
  const { width, height } = pageSize(file);
  return (
    <div className={cx(FRAME, "bg-raise")} style={{ width }}>
      <div hidden={source.hasFailed}>
        <FileAnchor
          file={file}
          opens
          className="block w-full border-b border-line bg-white"
          style={{ height }}
        >
          <FileImage
            source={source}
            sources={(url) => ({ src: `${url}&preview=${file.preview?.[0]}` })}
            className="size-full object-cover object-top"
          />
        </FileAnchor>
      </div>
      <FileCard file={file} isFooter />
    </div>
  );
}

/** The card of a text file, with a button that shows its beginning. */
function TextCard({ file }: { readonly file: Attachment }) {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="flex items-center gap-1 *:first:min-w-0">
      <FileCard file={file} />
      <IconButton label={t("file.preview", { name: file.name })} onClick={() => setOpen(true)}>
        <Eye size={18} strokeWidth={1.75} aria-hidden="true" />
      </IconButton>
      <Suspense>{isOpen && <TextPreview file={file} onClose={() => setOpen(false)} />}</Suspense>
    </div>
  );
}

function isText({ contentType, name, size }: Attachment): boolean {
  return size > 0 && (contentType.startsWith("text/") || /\.(txt|md|log|[ct]sv)$/i.test(name));
}

/** Whether an image is so tiny, tall or wide that its thumbnail alone would not identify it. */
function isSliver(file: Attachment): boolean {
  const size = displaySize(file);
  return size?.width === MIN_SIDE || size?.height === MIN_SIDE;
}

/** Whether an image belongs in the grid of a message with several images. */
function isTile(file: Attachment): boolean {
  return isImage(file) && !isSliver(file);
}
