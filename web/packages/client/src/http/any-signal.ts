/** Like `AbortSignal.any`, which Safari has only since 17.4 and Chrome since 116. */
export function anySignal(signals: AbortSignal[]): AbortSignal {
  return AbortSignal.any?.(signals) ?? combine(signals);
}

function combine(signals: readonly AbortSignal[]): AbortSignal {
  const combined = new AbortController();
  for (const signal of signals) {
    const abort = () => combined.abort(signal.reason);
    if (signal.aborted) {
      abort();
    }
    signal.addEventListener("abort", abort, { signal: combined.signal });
  }
  return combined.signal;
}
