import { useEffect, useState } from "react";

const BARS = 120;
const SAMPLE_MS = 100;

/** The recent loudness of a microphone, which shows the user that it picks up sound. */
export function LevelMeter({ stream }: { readonly stream: MediaStream }) {
  const [levels, setLevels] = useState<readonly number[]>([]);
  useEffect(() => {
    const context = new AudioContext();
    const analyser = context.createAnalyser();
    context.createMediaStreamSource(stream).connect(analyser);
    const samples = new Float32Array(analyser.fftSize);
    const timer = setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      const level = Math.min(1, Math.sqrt(Math.max(0, ...samples)));
      setLevels((before) => [level, ...before.slice(0, BARS - 1)]);
    }, SAMPLE_MS);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }, [stream]);
  // The newest bar is at the right edge. The box cuts off the oldest.
  const bars = levels.map(
    (level, age) => `M${(BARS - age) * 5 - 2} ${12 - level * 11}v${level * 22}`,
  );
  return (
    <svg
      aria-hidden="true"
      viewBox={`0 0 ${BARS * 5} 24`}
      preserveAspectRatio="xMaxYMid slice"
      className="h-6 w-0 max-w-150 flex-1 text-ink-soft rtl:-scale-x-100"
    >
      <path d={bars.join("")} stroke="currentColor" strokeWidth={2} strokeLinecap="round" />
    </svg>
  );
}
