import {
  capture,
  captureProblem,
  type DeviceProblem,
  preferredDevice,
  type Source,
  setPreferredDevice,
} from "@kodama/chat/calls";
import type { Streams } from "./connection";

interface Listener {
  onChange(): void;
  onProblem(problem: DeviceProblem): void;
}

/** Owns the user's microphone, camera and screen capture. */
export class LocalMedia {
  readonly #listener: Listener;
  readonly #streams: Streams = {};
  /** The latest request of each source that is on. The stream of any other request is stopped. */
  readonly #requests = new Map<Source, Promise<MediaStream>>();
  readonly #preferred: Partial<Record<Source, string | undefined>> = {
    microphone: preferredDevice("microphone"),
    camera: preferredDevice("camera"),
  };
  #muted = false;
  #isClosed = false;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  get streams(): Readonly<Streams> {
    return this.#streams;
  }

  get muted(): boolean {
    return this.#muted;
  }

  deviceId(source: Source): string | undefined {
    return this.#streams[source]?.getTracks()[0]?.getSettings().deviceId ?? this.#preferred[source];
  }

  /** Unmuting also reopens a microphone that has failed. */
  setMuted(muted: boolean): void {
    this.#muted = muted;
    this.#publish();
    if (!muted) {
      void this.turnOn("microphone");
    }
  }

  select(source: "microphone" | "camera", deviceId: string): void {
    this.#preferred[source] = deviceId;
    setPreferredDevice(source, deviceId);
    if (this.#requests.has(source)) {
      // Phones cannot open two cameras at once.
      this.turnOff(source);
      void this.turnOn(source);
    }
  }

  /** Never rejects. Failures go to `onProblem`. */
  async turnOn(source: Source): Promise<void> {
    if (this.#isClosed || this.#requests.has(source)) {
      return;
    }
    const request = capture(source, this.#preferred[source]);
    const isWanted = () => this.#requests.get(source) === request;
    this.#requests.set(source, request);
    await request.then(
      (stream) => (isWanted() ? this.#adopt(source, stream) : stop(stream)),
      (error) => isWanted() && this.#fail(source, captureProblem(source, error)),
    );
  }

  turnOff(source: Source): void {
    this.#requests.delete(source);
    stop(this.#streams[source]);
    delete this.#streams[source];
    this.#publish();
  }

  /** Releases all devices, including those that the user allows later. */
  close(): void {
    this.#isClosed = true;
    for (const source of this.#requests.keys()) {
      this.turnOff(source);
    }
  }

  #adopt(source: Source, stream: MediaStream): void {
    this.#streams[source] = stream;
    for (const track of stream.getTracks()) {
      track.contentHint = source === "screen" ? "detail" : "";
      track.onended = () => this.#onEnded(source);
    }
    this.#publish();
  }

  /** Handles an unplugged device and the browser's own "Stop sharing" button. */
  #onEnded(source: Source): void {
    this.turnOff(source);
    if (source === "microphone") {
      void this.turnOn(source);
    } else if (source === "camera") {
      // Another camera could show something that the user does not want to show.
      this.#listener.onProblem({ source, reason: "missing" });
    }
  }

  #fail(source: Source, problem: DeviceProblem | undefined): void {
    this.#muted ||= source === "microphone";
    this.turnOff(source);
    if (problem) {
      this.#listener.onProblem(problem);
    }
  }

  #publish(): void {
    for (const track of this.#streams.microphone?.getTracks() ?? []) {
      track.enabled = !this.#muted;
    }
    this.#listener.onChange();
  }
}

function stop(stream: MediaStream | undefined): void {
  for (const track of stream?.getTracks() ?? []) {
    track.stop();
  }
}
