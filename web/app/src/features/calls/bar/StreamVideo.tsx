import { cx } from "@kodama/ui";
import { useCallback } from "react";

/** Fills its positioned parent with a video stream. The call plays the audio separately. */
export function StreamVideo({
  stream,
  className,
}: {
  readonly stream: MediaStream;
  readonly className?: string;
}) {
  const attach = useCallback(
    (video: HTMLVideoElement) => {
      video.srcObject = stream;
      return () => {
        video.srcObject = null;
      };
    },
    [stream],
  );
  return (
    <video
      ref={attach}
      muted
      autoPlay
      playsInline
      className={cx("absolute inset-0 size-full", className)}
    />
  );
}
