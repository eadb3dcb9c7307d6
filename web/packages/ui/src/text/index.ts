export { nameComparator } from "./collation";
export { fold, matchRanges, matchRank } from "./fold";
export { hasUsername } from "./hasUsername";
export { initials } from "./initials";
export { keywordRanges } from "./keywords";
export { toRomaji } from "./romaji";
export { splitAtNeutral, textDirection } from "./textDirection";
export { matchesWithTypo, UNSPACED } from "./typo";
export {
  isDisplayName,
  isEmailAddress,
  isPassword,
  isReading,
  isRoomName,
  isUsername,
  MAX_ROOM_NAME,
} from "./validation";
