export { jobOf } from "./jobOf";
export { directRoomWith, openDirect } from "./openDirect";
export { opensProfile, ProfileButton } from "./ProfileButton";
export { ProfileDialog } from "./ProfileDialog";
export { AccountBadge, StatusBadge, UserBadge } from "./UserBadges";
export { UserProfile } from "./UserProfile";
export { localTimeAt } from "./workingHours";
