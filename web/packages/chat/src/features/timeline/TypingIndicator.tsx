import { lazyComponent } from "@kodama/ui";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { Suspense } from "react";
import { useChatState } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { useHasBot } from "../integrations/bots/useHasBot";

const BotStatus = lazyComponent(() => import("../integrations/bots/BotStatus"), {
  lazyTexts: false,
});

const NO_USERS: readonly string[] = [];

/** The typing indicator. It keeps its height when empty to avoid a layout shift. */
export function TypingIndicator({ roomId }: { readonly roomId: string }) {
  const typing = useChatState((state) => state.typing.get(roomId)) ?? NO_USERS;
  const [first, second] = typing;
  const hasBot = useHasBot(roomId);
  return (
    <div
      className="mx-auto flex h-6 w-full max-w-column gap-3 px-5 text-xs text-ink-soft md:px-6"
      aria-live="polite"
    >
      {first !== undefined && (
        <span className="rise flex h-full min-w-0 items-center gap-2">
          <span aria-hidden="true" className="flex gap-0.5">
            {[0, 1, 2].map((dot) => (
              <span
                key={dot}
                className="size-1.5 animate-[blink_1.2s_infinite] rounded-full bg-current nth-2:[animation-delay:150ms] nth-3:[animation-delay:300ms]"
              />
            ))}
          </span>
          <span className="truncate">
            {typing.length > 2 ? (
              <Several />
            ) : second !== undefined ? (
              <Two first={first} second={second} />
            ) : (
              <One userId={first} />
            )}
          </span>
        </span>
      )}
      <Suspense>{hasBot && <BotStatus roomId={roomId} />}</Suspense>
    </div>
  );
}

function One({ userId }: { readonly userId: string }) {
  return <Sentence text={useT()("typing.one", { name: isolateName(useName(userId)) })} />;
}

function Two({ first, second }: { readonly first: string; readonly second: string }) {
  const names = { first: isolateName(useName(first)), second: isolateName(useName(second)) };
  return <Sentence text={useT()("typing.two", names)} />;
}

function Several() {
  return <span>{useT()("typing.many")}</span>;
}
