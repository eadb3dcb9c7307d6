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

/** Like `AbortSignal.timeout`, which React Native lacks. */
export function timeoutSignal(ms: number): AbortSignal {
  return AbortSignal.timeout?.(ms) ?? abortAfter(ms);
}

function abortAfter(ms: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
}
