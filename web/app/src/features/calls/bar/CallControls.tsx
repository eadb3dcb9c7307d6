import { cx, Popover } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import {
  ChevronDown,
  ChevronUp,
  type LucideIcon,
  Mic,
  MicOff,
  PhoneOff,
  ScreenShare,
  ScreenShareOff,
  Settings2,
  Video,
  VideoOff,
} from "lucide-react";
import { type ComponentProps, type MouseEvent, useRef } from "react";
import { useStore } from "zustand";
import { canShareScreen, type MediaCall } from "../media/mediaCall";
import { DevicePicker } from "./DevicePicker";

const CONTROL =
  "flex h-11 min-w-11 items-center justify-center rounded-full transition-colors md:h-10 md:min-w-10 forced-colors:border";

const KINDS = {
  plain: "bg-wash text-ink hover:bg-press",
  active: "bg-accent text-accent-ink hover:bg-accent-hover",
  danger: "w-14 bg-danger text-danger-ink hover:opacity-90",
};

export function CallControls({
  call,
  isCollapsed,
  onCollapse,
}: {
  readonly call: MediaCall;
  readonly isCollapsed: boolean;
  /** Undefined if there is no video to hide. */
  readonly onCollapse: ((isCollapsed: boolean) => void) | undefined;
}) {
  const t = useT();
  const meetingUrl = useStore(call.state, (state) => state.meetingUrl);
  const wasClicked = useRef(false);
  // The controls appear where the call button was. A double click there must not turn on the camera.
  const ignoreStrayClick = (event: MouseEvent) => {
    wasClicked.current ||= event.detail < 2;
    if (!wasClicked.current) {
      event.stopPropagation();
    }
  };
  return (
    <div
      onClickCapture={ignoreStrayClick}
      className="flex justify-end gap-1 max-md:w-full min-[22rem]:gap-2"
    >
      {/* This button comes first, so that the others do not move when it appears. */}
      {onCollapse && (
        <Control
          label={t(isCollapsed ? "call.video.show" : "call.video.hide")}
          icon={isCollapsed ? ChevronDown : ChevronUp}
          onClick={() => onCollapse(!isCollapsed)}
        />
      )}
      {meetingUrl ? (
        <a
          href={meetingUrl}
          target="_blank"
          rel="noreferrer"
          className={cx(CONTROL, KINDS.active, "px-4 font-semibold")}
        >
          {t("call.meeting.open")}
        </a>
      ) : (
        <MediaControls call={call} />
      )}
      <Control label={t("call.leave")} icon={PhoneOff} kind="danger" onClick={() => call.leave()} />
    </div>
  );
}

function MediaControls({ call }: { readonly call: MediaCall }) {
  const t = useT();
  const { muted, camera, screen } = useStore(call.state, ({ self }) => self);
  return (
    <>
      <Control
        label={t(muted ? "call.unmute" : "call.mute")}
        icon={muted ? MicOff : Mic}
        kind={muted ? "active" : "plain"}
        onClick={() => call.setMuted(!muted)}
      />
      <Control
        label={t(camera ? "call.camera.off" : "call.camera.on")}
        icon={camera ? Video : VideoOff}
        kind={camera ? "active" : "plain"}
        onClick={() => call.setCamera(!camera)}
      />
      {canShareScreen() && (
        <Control
          label={t(screen ? "call.screen.stop" : "call.screen.share")}
          icon={screen ? ScreenShareOff : ScreenShare}
          kind={screen ? "active" : "plain"}
          onClick={() => call.setScreen(!screen)}
        />
      )}
      <Popover
        label={t("call.devices")}
        trigger={<Control label={t("call.devices")} icon={Settings2} />}
        className="quiet-scroll max-h-(--available-height) w-80 overflow-y-auto rounded-xl"
      >
        {() => <DevicePicker call={call} />}
      </Popover>
    </>
  );
}

function Control({
  label,
  icon: Icon,
  kind = "plain",
  ...rest
}: ComponentProps<"button"> & {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly kind?: keyof typeof KINDS;
}) {
  return (
    <button
      type="button"
      {...rest}
      aria-label={label}
      title={label}
      className={cx(CONTROL, KINDS[kind])}
    >
      <Icon size={19} strokeWidth={1.75} aria-hidden="true" />
    </button>
  );
}
