export { ChannelLabel } from "./ChannelLabel";
export { channelLink, roomIdOfLink } from "./channelLinks";
