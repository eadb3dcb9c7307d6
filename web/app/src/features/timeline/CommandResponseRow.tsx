import { useChat } from "../../chat/context";
import { useName } from "../../chat/store/names";
import type { Told } from "../../chat/store/store";
import { Avatar } from "../../ui/Avatar";
import { cx } from "../../ui/classes";
import { person } from "../../ui/userColor";
import { toggleTold } from "../integrations/bots/commandResponses";
import { OnlyYou } from "../integrations/bots/EphemeralMessage";
import { BotSign } from "../users/UserBadges";
import type { Look } from "./rowLayout";

/** What a program answered to a command of this person, whom alone it told. */
export default function ToldLine({
  roomId,
  told,
  look,
}: {
  readonly roomId: string;
  readonly told: Told;
  readonly look: Look;
}) {
  const { store } = useChat();
  const { userId, command, text } = told;
  const name = useName(userId);
  return (
    <div
      {...person(userId)}
      className={cx("flex px-2 py-1.75", look === "column" ? "gap-3" : "gap-2")}
    >
      <Avatar
        id={userId}
        name={name}
        size={look === "column" ? "medium" : "bubble"}
        className="mt-0.5 self-start"
      />
      <div className="min-w-0">
        <p className="flex items-baseline gap-2 leading-5">
          <bdi translate="no" className="truncate text-sm font-semibold text-name">
            {name}
          </bdi>
          <BotSign userId={userId} />
          <span translate="no" className="truncate text-fine text-ink-faint">
            {command}
          </span>
        </p>
        <OnlyYou text={text} onClose={() => toggleTold(store, roomId, told)} />
      </div>
    </div>
  );
}
