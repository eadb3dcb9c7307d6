import { readStorage, writeStorage } from "@kodama/ui/browser";
import type { CallSnapshot, DeviceKind, DeviceProblem, Source } from "./types";

const STORAGE_PREFIX = "kodama.callDevice.";
const MICROPHONE = { echoCancellation: true, noiseSuppression: true, autoGainControl: true };
const CAMERA = { width: 1280, height: 720, frameRate: 24, facingMode: "user" };
const SCREEN = { width: { max: 2560 }, height: { max: 1440 }, frameRate: 15 };

/** Browsers on phones cannot capture the screen. */
export function canShareScreen(): boolean {
  return navigator.mediaDevices?.getDisplayMedia !== undefined;
}

export function preferredDevice(kind: DeviceKind): string | undefined {
  return readStorage(STORAGE_PREFIX + kind) ?? undefined;
}

export function setPreferredDevice(kind: DeviceKind, id: string): void {
  writeStorage(STORAGE_PREFIX + kind, id);
}

export async function listDevices(): Promise<CallSnapshot["devices"]> {
  const all = (await navigator.mediaDevices?.enumerateDevices().catch(() => [])) ?? [];
  const ofKind = (kind: MediaDeviceKind) =>
    all
      .filter((device) => device.kind === kind && device.deviceId)
      .map(({ deviceId, label }) => ({ id: deviceId, label }));
  return {
    microphone: ofKind("audioinput"),
    camera: ofKind("videoinput"),
    speaker: "setSinkId" in HTMLMediaElement.prototype ? ofKind("audiooutput") : [],
  };
}

/**
 * Opens a source as a stream of one track. Uses the default device if `deviceId` is unplugged. A busy
 * microphone is replaced too, so that the user does not join muted.
 */
export async function capture(source: Source, deviceId?: string): Promise<MediaStream> {
  if (source === "screen") {
    return navigator.mediaDevices.getDisplayMedia({ video: SCREEN });
  }
  const device = deviceId ? { deviceId: { exact: deviceId } } : {};
  try {
    return await navigator.mediaDevices.getUserMedia(
      source === "camera"
        ? { video: { ...CAMERA, ...device } }
        : { audio: { ...MICROPHONE, ...device } },
    );
  } catch (error) {
    const reason = captureProblem(source, error)?.reason;
    if (deviceId && (reason === "missing" || (reason === "busy" && source === "microphone"))) {
      return capture(source);
    }
    throw error;
  }
}

/** Classifies an error of `capture`. Returns undefined if the user closed the screen picker. */
export function captureProblem(source: Source, error: unknown): DeviceProblem | undefined {
  const { name, message } = error as DOMException;
  switch (name) {
    case "NotAllowedError":
    case "SecurityError":
      // Only the message distinguishes a closed picker from a block by the system or a policy.
      return source === "screen" && !/system|policy/i.test(message)
        ? undefined
        : { source, reason: "denied" };
    case "NotFoundError":
    case "OverconstrainedError":
      return { source, reason: "missing" };
    default:
      return { source, reason: "busy" };
  }
}
