export { ChannelLabel } from "./ChannelLabel";
export { channelLink } from "./channelLinks";
