import { cx } from "@kodama/ui";
import { type ComponentProps, useState } from "react";
import type { FileSource } from "./useFileSource";

/** An image or thumbnail of a file. It is hidden while the caller shows the fallback. */
export function FileImage({
  source: { url, hasFailed, onLoad, onError },
  sources,
  verifies = false,
  alt = "",
  loading = "lazy",
  className,
  ...rest
}: ComponentProps<"img"> & {
  readonly source: FileSource;
  /** Whether to check that the image decodes. Browsers report a truncated one as loaded. */
  readonly verifies?: boolean;
  readonly sources: (url: string) => Pick<ComponentProps<"img">, "src" | "srcSet" | "sizes">;
}) {
  const [isLoaded, setLoaded] = useState(false);
  return (
    url && (
      <img
        {...rest}
        // Browsers never load a lazy image that is hidden.
        loading={hasFailed ? "eager" : loading}
        {...sources(url)}
        alt={alt}
        hidden={hasFailed}
        decoding="async"
        onLoad={({ currentTarget }) => {
          setLoaded(true);
          if (verifies && "createImageBitmap" in globalThis) {
            createImageBitmap(currentTarget)
              .then((bitmap) => bitmap.close())
              .then(onLoad, onError);
          } else {
            onLoad();
          }
        }}
        onError={onError}
        className={cx(className, isLoaded && "checkerboard")}
      />
    )
  );
}
