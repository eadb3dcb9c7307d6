export { Composer } from "./Composer";
export { ComposerNote } from "./ComposerNote";
export { LazyUnsentBanner, loadRecovery } from "./editor/Recoverable";
export { ComposerForm } from "./layout/ComposerForm";
export { LeadingButtons } from "./layout/LeadingButtons";
export { SendButton } from "./SendButton";
export { requestRecording } from "./voice/recordingRequest";
export { VoiceButton } from "./voice/VoiceButton";
