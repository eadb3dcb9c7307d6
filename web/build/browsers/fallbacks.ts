/** APIs that a supported browser lacks, each with the files that work without it. */
const APIS: Readonly<Record<string, readonly string[]>> = {
  // `canShareScreen` hides the button.
  "MediaDevices.getDisplayMedia": ["media/devices.ts"],
  // Assigning it has no effect.
  "MediaStreamTrack.contentHint": ["media/localMedia.ts"],
  // Notifications are not merged.
  "Notification.tag": ["service-worker/notifications.ts"],
  // Notifications have no buttons, and on iOS a tap only opens the app.
  "NotificationEvent.action": ["service-worker/actions.ts"],
  "NotificationEvent.notification": ["service-worker/actions.ts"],
  // Used only as a type.
  RTCPeerConnectionIceErrorEvent: ["calls/relayProbe.ts"],
  // On iOS, a reload discards unsaved settings or a running recording without a prompt.
  "Window.beforeunload_event": ["ui/LeavePrompt.tsx", "voice/VoiceRecorder.tsx"],
  // A timer is used instead.
  "Window.cancelIdleCallback": ["browser/whenIdle.ts"],
  "Window.requestIdleCallback": ["browser/whenIdle.ts"],
};

/** Features that any file may use. A CSS property includes its keywords. */
const OPTIONAL = new Set([
  // Missing only together with the mouse or the touch screen.
  "Element.contextmenu_event",
  "Element.touchcancel_event",
  "Element.touchend_event",
  "Element.touchmove_event",
  "Element.touchstart_event",
  "Element.wheel_event",
  "TouchEvent",
  "cursor",
  "resize",
  // Scripts do the same: `useAutoGrow` and `ScrollAnchor`.
  "field-sizing",
  "overflow-anchor",
  // Rendering speed.
  "contain-intrinsic-size",
  "content-visibility",
  // Appearance.
  "::selection",
  "@starting-style",
  "float: inline-end",
  "font-family",
  "hyphenate-limit-chars",
  "hyphens",
  "mask-composite",
  "print-color-adjust",
  "scrollbar-color",
  "scrollbar-width",
  "text-align: match-parent",
  "text-autospace",
  "text-decoration: dotted",
  "text-wrap",
  "word-break: auto-phrase",
]);

/** Whether the file is known to work in a browser without the feature. */
export function hasFallback(feature: string, file: string): boolean {
  return (
    OPTIONAL.has(feature) ||
    OPTIONAL.has(feature.replace(/: .*/, "")) ||
    (APIS[feature] ?? []).some((end) => file.endsWith(end))
  );
}
