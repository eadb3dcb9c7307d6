import type { Message } from "@kodama/client";
import { isolateName, Sentence, useCurrentLanguage, useT } from "@kodama/ui/i18n";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { useChat, useChatState } from "../../chat/context";
import { modelsIn } from "../../chat/store/models";
import { ModelLabel } from "../model/ModelLabel";
import { TextButton } from "./TextButton";
import { TranslationSensor } from "./TranslationSensor";
import { resultOf, translateMessage, translationsOf } from "./translations";

/** The state of a message's translation, below its text. It also requests the translation. */
export default function TranslationLine({ message }: { readonly message: Message }) {
  const t = useT();
  const chat = useChat();
  const store = translationsOf(chat);
  const language = useCurrentLanguage();
  const { roomId, messageId } = message;
  const host = useChatState((state) => modelsIn(state, roomId).chat?.host);
  const status = useStore(store, (state) => resultOf(state, message, language)?.status);
  const choice = useStore(store, ({ choices }) => choices.get(messageId)?.isOn);
  const isRoomOn = useStore(store, ({ rooms }) => rooms.has(roomId));
  const hasFailed = useStore(store, ({ failures }) => failures.has(roomId));
  if (host === undefined) {
    return null;
  }
  if (choice === false || status === "translated") {
    const isOn = choice !== false;
    return (
      <Line>
        {/* The notice of a translated room names the host. */}
        {isOn && (isRoomOn ? <span>{t("translation.label")}</span> : <ModelLabel host={host} />)}
        <TextButton onClick={() => translateMessage(chat, message, !isOn)}>
          {t(isOn ? "translation.showOriginal" : "translation.showTranslation")}
        </TextButton>
      </Line>
    );
  }
  if (status === undefined) {
    return (
      <>
        {choice && !hasFailed && (
          <Line>
            <Sentence text={t("translation.pending", { host: isolateName(host) })} />
          </Line>
        )}
        <TranslationSensor message={message} />
      </>
    );
  }
  if (status === "unfaithful") {
    return <Line>{t("translation.unfaithful")}</Line>;
  }
  return status === "same_language" && choice && <Line>{t("translation.sameLanguage")}</Line>;
}

function Line({ children }: { readonly children: ReactNode }) {
  return (
    <p className="flex flex-wrap items-baseline gap-x-2 py-0.5 text-xs wrap-anywhere text-ink-soft">
      {children}
    </p>
  );
}
