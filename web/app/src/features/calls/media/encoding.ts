import type { Source } from "@kodama/chat/calls";

/**
 * Returns the limits for sending a source to one peer, in bit/s. A mesh encodes and uploads one copy
 * per peer, so the peers share a budget. A screen keeps its resolution to keep text readable.
 */
export function encodingLimits(source: Source, peers: number): RTCRtpEncodingParameters {
  const share = (total: number, most: number) => Math.min(most, Math.floor(total / peers));
  switch (source) {
    case "microphone":
      return { maxBitrate: 40_000 };
    case "camera":
      return {
        maxBitrate: share(2_000_000, 1_500_000),
        scaleResolutionDownBy: peers > 3 ? 4 : Math.min(peers, 2),
      };
    case "screen":
      return { maxBitrate: share(4_000_000, 2_500_000), maxFramerate: peers > 3 ? 5 : 15 };
  }
}
