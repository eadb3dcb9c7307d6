import type { Command, CommandContext } from "@kodama/chat/commands";
import { lazyComponent } from "@kodama/ui";
import { Compass, Hash, UserRound } from "lucide-react";

const BrowseChannelsDialog = lazyComponent(() => import("./BrowseChannelsDialog"));
const CreateRoomDialog = lazyComponent(() => import("./CreateRoomDialog"));

const isMember = ({ chat }: CommandContext) => !chat.store.getState().self.guest;

export const NEW_DIRECT: Command = {
  title: (t) => t("sidebar.new.direct"),
  keywords: ["dm", "new message"],
  Icon: UserRound,
  isAvailable: ({ chat }) => !chat.store.getState().self.managed,
  run: ({ showDialog }) =>
    showDialog((close) => <CreateRoomDialog kind="direct" onClose={close} />),
};

export const NEW_CHANNEL: Command = {
  title: (t) => t("sidebar.new.channel"),
  keywords: ["create channel", "new private channel"],
  Icon: Hash,
  isAvailable: isMember,
  run: ({ showDialog }) =>
    showDialog((close) => <CreateRoomDialog kind="channel" onClose={close} />),
};

export const BROWSE_CHANNELS: Command = {
  title: (t) => t("sidebar.browse"),
  keywords: ["join channel"],
  Icon: Compass,
  isAvailable: isMember,
  run: (context) =>
    context.showDialog((close) => (
      <BrowseChannelsDialog onCreate={() => NEW_CHANNEL.run(context, "")} onClose={close} />
    )),
};

/** The commands of the "New conversation" menu. */
export const CREATE_COMMANDS = [NEW_DIRECT, NEW_CHANNEL, BROWSE_CHANNELS];
