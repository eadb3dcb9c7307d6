import encodeQR from "qr";
import { useMemo } from "react";

/** A QR code that is dark on white in both themes, with the quiet zone that scanners need. */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const rows = useMemo(() => encodeQR(text, "raw", { ecc: "medium", border: 3 }), [text]);
  const squares = rows.flatMap((row, y) =>
    row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : [])),
  );
  return (
    <svg
      viewBox={`0 0 ${rows.length} ${rows.length}`}
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
      className="size-40 shrink-0 rounded-xl bg-white text-black"
    >
      <path d={squares.join("")} fill="currentColor" />
    </svg>
  );
}
