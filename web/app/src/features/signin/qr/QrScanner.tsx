import { ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import decodeQR from "qr/decode.js";
import { useEffect, useRef, useState } from "react";
import { SERVER } from "../../../browser/base";

const SCAN_INTERVAL_MS = 200;
const LINK_PREFIX = `${SERVER}/qr#`;

/**
 * Scans a sign-in code with the camera. On iOS the camera app opens links in Safari, which does not
 * share its session with the installed app.
 */
export function QrScanner({ onCode }: { readonly onCode: (code: string) => void }) {
  const t = useT();
  const video = useRef<HTMLVideoElement>(null);
  const [problem, setProblem] = useState<"camera" | "foreign">();
  useEffect(() => {
    const camera = openCamera(video.current).catch(() => setProblem("camera"));
    const canvas = document.createElement("canvas");
    const timer = setInterval(() => {
      const text = video.current && decodeFrame(video.current, canvas);
      if (text?.startsWith(LINK_PREFIX)) {
        onCode(text.slice(LINK_PREFIX.length));
      } else if (text) {
        setProblem("foreign");
      }
    }, SCAN_INTERVAL_MS);
    return () => {
      clearInterval(timer);
      void camera.then((stream) => stream?.getVideoTracks()[0]?.stop());
    };
  }, [onCode]);
  return (
    <>
      <video
        ref={video}
        autoPlay
        muted
        playsInline
        hidden={problem === "camera"}
        aria-label={t("qr.scan.label")}
        className="aspect-square w-full rounded-xl bg-wash object-cover"
      />
      {problem && <ErrorNotice>{t(`qr.scan.${problem}`)}</ErrorNotice>}
    </>
  );
}

async function openCamera(video: HTMLVideoElement | null): Promise<MediaStream> {
  const stream = await navigator.mediaDevices.getUserMedia({
    video: { facingMode: "environment", width: 1280 },
  });
  if (video) {
    video.srcObject = stream;
  }
  return stream;
}

function decodeFrame(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | null {
  canvas.width = video.videoWidth;
  canvas.height = video.videoHeight;
  const context = canvas.getContext("2d", { willReadFrequently: true });
  try {
    context?.drawImage(video, 0, 0);
    return context && decodeQR(context.getImageData(0, 0, canvas.width, canvas.height));
  } catch {
    return null; // There is no frame yet, or no code in it.
  }
}
