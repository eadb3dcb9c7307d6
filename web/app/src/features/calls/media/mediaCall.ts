import {
  type CallFailure,
  type CallSnapshot,
  type DeviceKind,
  type JoinOptions,
  listDevices,
  preferredDevice,
  type Source,
  setPreferredDevice,
} from "@kodama/chat/calls";
import type { JoinedCall, KodamaClient } from "@kodama/client";
import { createStore } from "zustand";
import { LocalMedia } from "./localMedia";
import { Membership } from "./membership";
import { Mesh } from "./mesh";
import { Playback } from "./playback";
import { SpeakingDetector } from "./speaking";
import { keepScreenAwake } from "./wakeLock";

export { canShareScreen } from "@kodama/chat/calls";

const INITIAL: CallSnapshot = {
  phase: "joining",
  callId: undefined,
  failure: undefined,
  meetingUrl: undefined,
  self: { muted: false, speaking: false, camera: undefined, screen: undefined },
  peers: [],
  devices: { microphone: [], camera: [], speaker: [] },
  selected: { microphone: undefined, camera: undefined, speaker: undefined },
  problem: undefined,
};

/**
 * The user's part in one call. Opens the microphone, joins, and connects to every other participant.
 * No method throws: failures appear in `state`. However the call ends, all devices are released.
 */
export class MediaCall {
  readonly roomId: string;
  readonly state = createStore<CallSnapshot>(() => INITIAL);
  readonly #local: LocalMedia;
  readonly #mesh: Mesh;
  readonly #membership: Membership;
  readonly #playback = new Playback();
  readonly #lifetime = new AbortController();
  #speaking: SpeakingDetector | undefined;
  #speakerId = preferredDevice("speaker");
  #configuration: RTCConfiguration = {};

  constructor(client: KodamaClient, options: JoinOptions) {
    this.roomId = options.roomId;
    this.#local = new LocalMedia({
      onChange: () => this.#onLocalChange(),
      onProblem: (problem) => this.state.setState({ problem }),
    });
    this.#mesh = new Mesh({
      configuration: () => this.#configuration,
      outgoing: () => {
        const { streams, muted } = this.#local;
        return { streams, muted, peers: this.#mesh.peers.length };
      },
      send: (sessionId, signal) => this.#membership.send(sessionId, signal),
      onChange: () => this.#publish(),
      // After a network change, the WebSocket is dead too, but has not noticed.
      onInterrupted: () => client.reconnectNow(),
    });
    this.#membership = new Membership(client, options, {
      onJoined: (call) => this.#onJoined(call),
      onParticipants: (others) =>
        this.#mesh.setParticipants(this.state.getState().meetingUrl ? [] : others),
      onSignal: (sessionId, data) => this.#mesh.receive(sessionId, data),
      onEnded: (failure) => this.#end(failure),
    });
    this.#listen(window, "pagehide", () => this.leave());
    this.#listen(window, "click", () => this.#playback.resume());
    // Deferred, so that the caller can subscribe before the first change.
    queueMicrotask(() => void this.#start(options));
  }

  setMuted(muted: boolean): void {
    this.#clearProblem("microphone");
    this.#local.setMuted(muted);
  }

  setCamera(on: boolean): void {
    this.#switch("camera", on);
  }

  /** Browsers open the screen picker only during a user gesture. */
  setScreen(on: boolean): void {
    this.#switch("screen", on);
  }

  /** The choice also applies to later calls in this browser. */
  selectDevice(kind: DeviceKind, id: string): void {
    if (kind === "speaker") {
      this.#speakerId = id;
      setPreferredDevice(kind, id);
    } else {
      this.#clearProblem(kind);
      this.#local.select(kind, id);
    }
    void this.#refreshDevices();
  }

  dismissProblem(): void {
    this.state.setState({ problem: undefined });
  }

  /** Retries the failed connections now. */
  retry(): void {
    this.#mesh.forEachPeer((peer) => peer.retry());
  }

  /** Idempotent. */
  leave(): void {
    this.#end(undefined);
  }

  get #hasEnded(): boolean {
    return this.#lifetime.signal.aborted;
  }

  async #start({ meeting, camera }: JoinOptions): Promise<void> {
    const failure = meeting ? undefined : await this.#openMicrophone();
    if (failure || this.#hasEnded) {
      this.#end(failure);
      return;
    }
    this.#membership.start();
    if (!meeting) {
      this.#listen(navigator.mediaDevices, "devicechange", () => void this.#refreshDevices());
      this.#listen(window, "online", () => this.#mesh.forEachPeer((peer) => peer.restartIce()));
      if (camera) {
        this.setCamera(true);
      }
    }
  }

  /** If only the microphone fails, the user joins muted. */
  async #openMicrophone(): Promise<CallFailure | undefined> {
    if (!globalThis.isSecureContext) {
      return "insecure";
    }
    if (!navigator.mediaDevices || !globalThis.RTCPeerConnection) {
      return "unsupported";
    }
    await this.#local.turnOn("microphone");
    return undefined;
  }

  #onJoined({ callId, meetingUrl, iceServers, iceTransportPolicy }: JoinedCall): void {
    this.#configuration = {
      iceServers,
      iceTransportPolicy: iceTransportPolicy ?? "all",
      bundlePolicy: "max-bundle",
    };
    if (meetingUrl) {
      this.#local.close();
    } else if (!this.#speaking) {
      this.#speaking = new SpeakingDetector(() => this.#publish());
      // A user who asked for a meeting has no microphone yet if a call started first.
      if (!this.#local.muted) {
        void this.#local.turnOn("microphone");
      }
      keepScreenAwake(this.#lifetime.signal);
    }
    this.#mesh.forEachPeer((peer) => peer.greet());
    this.state.setState({ phase: "joined", callId, meetingUrl });
  }

  #switch(source: Source, on: boolean): void {
    this.#clearProblem(source);
    if (on) {
      void this.#local.turnOn(source);
    } else {
      this.#local.turnOff(source);
    }
  }

  #clearProblem(source: Source): void {
    if (this.state.getState().problem?.source === source) {
      this.dismissProblem();
    }
  }

  #onLocalChange(): void {
    this.#mesh.forEachPeer((peer) => peer.update());
    this.#publish();
    // Browsers reveal more devices once one of their kind is open.
    void this.#refreshDevices();
  }

  async #refreshDevices(): Promise<void> {
    const devices = await listDevices();
    if (this.#hasEnded) {
      return;
    }
    const present = (kind: DeviceKind, wanted: string | undefined) =>
      devices[kind].find(({ id }) => id === wanted)?.id;
    const speaker = present("speaker", this.#speakerId);
    const input = (kind: "microphone" | "camera") =>
      present(kind, this.#local.deviceId(kind)) ?? devices[kind][0]?.id;
    this.#playback.setSpeaker(speaker ?? "");
    this.state.setState({
      devices,
      selected: {
        microphone: input("microphone"),
        camera: input("camera"),
        speaker: speaker ?? devices.speaker[0]?.id,
      },
    });
  }

  #publish(): void {
    if (this.#hasEnded) {
      return;
    }
    const { muted, streams } = this.#local;
    const { microphone, camera, screen } = streams;
    const voices = this.#mesh.peers.flatMap((peer) => peer.incoming.microphone ?? []);
    this.#playback.setStreams(voices);
    this.#speaking?.setStreams(microphone ? [microphone, ...voices] : voices);
    const isSpeaking = (voice?: MediaStream) => !!voice && !!this.#speaking?.isSpeaking(voice);
    this.state.setState({
      self: { muted, speaking: !muted && isSpeaking(microphone), camera, screen },
      peers: this.#mesh.peers.map(({ key, userId, state, flags, incoming }) => ({
        key,
        userId,
        connection: state,
        muted: flags.muted,
        speaking: !flags.muted && isSpeaking(incoming.microphone),
        camera: flags.camera ? incoming.camera : undefined,
        screen: flags.screen ? incoming.screen : undefined,
      })),
    });
  }

  #end(failure: CallFailure | undefined): void {
    if (this.#hasEnded) {
      return;
    }
    this.#lifetime.abort();
    this.#membership.leave();
    this.#mesh.setParticipants([]);
    this.#local.close();
    this.#playback.setStreams([]);
    this.#speaking?.close();
    this.state.setState(({ callId }) => ({ ...INITIAL, phase: "ended", callId, failure }));
  }

  #listen(target: EventTarget, event: string, listener: () => void): void {
    target.addEventListener(event, listener, { signal: this.#lifetime.signal });
  }
}
