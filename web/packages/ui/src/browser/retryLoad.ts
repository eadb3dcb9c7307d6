const RETRY_DELAY_MS = 3_000;

/** Repeats a download until it succeeds. Stops, and never settles, once `onFailure` returns false. */
export function retryLoad<T>(
  load: () => Promise<T>,
  onFailure: (failures: number) => boolean = () => true,
): Promise<T> {
  return new Promise((resolve) => {
    const attempt = (count: number) =>
      load().then(
        resolve,
        () => onFailure(count) && setTimeout(attempt, RETRY_DELAY_MS, count + 1),
      );
    void attempt(1);
  });
}
