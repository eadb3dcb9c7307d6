import { ProblemError } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";
import { useEffect, useRef, useState } from "react";
import { useChat } from "../../../chat/context";

/** How long an accepted choice stays applied without its change, which another device may have replaced. */
const CHANGE_TIMEOUT_MS = 10_000;

const CONFLICT_TEXTS = new Map(
  Object.entries({
    closed: "poll.tooLate",
    already_voted: "poll.alreadyVoted",
    changed: "poll.textChanged",
  } as const),
);

/**
 * Returns the user's vote or confirmation, and a function that changes it. A choice shows at once and
 * is reverted if its request fails. Requests are sent one at a time, so the last choice is stored last.
 */
export function useOptimisticChoice<T extends boolean | readonly number[]>(
  stored: T,
  send: (value: T) => Promise<void>,
  failureKey: "poll.failed" | "confirmations.failed",
): readonly [T, (value: T) => void] {
  const t = useT();
  const chat = useChat();
  const [choice, setChoice] = useState<{ readonly value: T; readonly isAccepted?: true } | null>(
    null,
  );
  const requests = useRef(Promise.resolve());
  if (choice?.isAccepted && String(choice.value) === String(stored)) {
    setChoice(null);
  }
  useEffect(() => {
    const timer = choice?.isAccepted && setTimeout(() => setChoice(null), CHANGE_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, [choice]);

  const choose = (value: T) => {
    const next = { value };
    const settle = (result: typeof choice) =>
      setChoice((latest) => (latest === next ? result : latest));
    setChoice(next);
    requests.current = requests.current.then(async () => {
      try {
        await send(value);
        settle({ value, isAccepted: true });
      } catch (error) {
        settle(null);
        const conflict = error instanceof ProblemError && CONFLICT_TEXTS.get(error.code);
        chat.notify(conflict ? t(conflict) : t(failureKey, { reason: describeError(error, t) }));
      }
    });
  };
  return [choice?.value ?? stored, choose];
}
