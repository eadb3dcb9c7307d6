export { InlineText } from "./InlineText";
export { forwardedText, ownText } from "./parts";
export { useMentionedUsers } from "./useMentionedUsers";
export { usePlainText, usePreview, useSummary } from "./useSummary";
export { isVoiceMessage } from "./voiceMessage";
