import type { Source } from "@kodama/chat/calls";
import { encodingLimits } from "./encoding";
import type { Negotiation } from "./signals";

/** The sources in the order of their transceivers. */
const SOURCES = ["microphone", "camera", "screen"] as const;
const MAX_PENDING_STEPS = 256;

export type Streams = Partial<Record<Source, MediaStream>>;

/** What the user sends to each peer. */
export interface Outgoing {
  readonly streams: Readonly<Streams>;
  readonly muted: boolean;
  readonly peers: number;
}

export interface ConnectionHost {
  configuration(): RTCConfiguration;
  outgoing(): Outgoing;
  send(signal: Negotiation): void;
  onChange(): void;
}

/**
 * Negotiates one `RTCPeerConnection`. Only one side makes offers, so offers never collide. Each source
 * has a fixed transceiver, so turning it on or off needs no negotiation.
 */
export class Connection {
  readonly incoming: Streams = {};
  readonly #rtc: RTCPeerConnection;
  readonly #isOfferer: boolean;
  readonly #host: ConnectionHost;
  #round = 0;
  #restartAfterAnswer = false;
  #steps = Promise.resolve();
  #pendingSteps = 0;

  constructor(isOfferer: boolean, host: ConnectionHost) {
    this.#isOfferer = isOfferer;
    this.#host = host;
    this.#rtc = new RTCPeerConnection(host.configuration());
    this.#rtc.onconnectionstatechange = () => host.onChange();
    this.#rtc.onicecandidate = ({ candidate }) => {
      if (candidate?.candidate) {
        host.send({
          type: "candidate",
          candidate: candidate.candidate,
          mid: candidate.sdpMid ?? "",
        });
      }
    };
    if (isOfferer) {
      this.#enqueue(async () => {
        for (const source of SOURCES) {
          this.#rtc.addTransceiver(source === "microphone" ? "audio" : "video");
        }
        this.#setUpTransceivers();
        await this.#offer();
      });
    }
  }

  /** `closed` also after a failed negotiation. A closed connection can only be replaced. */
  get state(): RTCPeerConnectionState {
    return this.#rtc.connectionState;
  }

  receive(signal: Negotiation): void {
    this.#enqueue(async () => {
      if (signal.type === "candidate") {
        // The browser rejects a candidate of a lost or outdated description.
        await this.#rtc
          .addIceCandidate({ candidate: signal.candidate, sdpMid: signal.mid })
          .catch(() => undefined);
      } else if (signal.type === "offer" && !this.#isOfferer) {
        await this.#answer(signal.round, signal.sdp);
      } else if (signal.type === "answer" && this.#isOfferer) {
        await this.#acceptAnswer(signal.round, signal.sdp);
      } else if (signal.type === "restart" && this.#isOfferer) {
        await this.#offer();
      }
    });
  }

  /** Looks for a new network path. Media continues on the old one meanwhile. */
  restartIce(): void {
    if (this.#isOfferer) {
      this.#enqueue(() => this.#offer());
    } else {
      this.#host.send({ type: "restart" });
    }
  }

  /** Applies the current outgoing tracks and bitrates. */
  updateSenders(): void {
    this.#enqueue(() => this.#updateSenders());
  }

  close(): void {
    this.#rtc.close();
  }

  async #offer(): Promise<void> {
    // An unanswered offer is sent again. Its candidates may be outdated, so a new offer follows.
    this.#restartAfterAnswer = this.#rtc.signalingState === "have-local-offer";
    if (!this.#restartAfterAnswer) {
      if (this.#round > 0) {
        this.#rtc.setConfiguration(this.#host.configuration());
        this.#rtc.restartIce();
      }
      this.#round++;
      await this.#rtc.setLocalDescription();
    }
    this.#sendDescription("offer");
  }

  async #answer(round: number, sdp: string): Promise<void> {
    if (round > this.#round) {
      this.#rtc.setConfiguration(this.#host.configuration());
      await this.#rtc.setRemoteDescription({ type: "offer", sdp });
      if (this.#round === 0) {
        this.#setUpTransceivers();
      }
      this.#round = round;
      await this.#rtc.setLocalDescription();
    }
    this.#sendDescription("answer");
    await this.#updateSenders();
  }

  async #acceptAnswer(round: number, sdp: string): Promise<void> {
    if (round === this.#round && this.#rtc.signalingState === "have-local-offer") {
      await this.#rtc.setRemoteDescription({ type: "answer", sdp });
      await this.#updateSenders();
      if (this.#restartAfterAnswer) {
        await this.#offer();
      }
    }
  }

  #sendDescription(type: "offer" | "answer"): void {
    this.#host.send({ type, round: this.#round, sdp: this.#rtc.localDescription?.sdp ?? "" });
  }

  #setUpTransceivers(): void {
    // The receiver keeps the tracks of one stream in sync.
    const lipSync = new MediaStream();
    for (const { source, transceiver } of this.#transceivers()) {
      transceiver.direction = "sendrecv";
      transceiver.sender.setStreams(source === "screen" ? new MediaStream() : lipSync);
      this.incoming[source] = new MediaStream([transceiver.receiver.track]);
    }
    this.#host.onChange();
  }

  async #updateSenders(): Promise<void> {
    const { streams, muted, peers } = this.#host.outgoing();
    for (const { source, transceiver } of this.#transceivers()) {
      const { sender } = transceiver;
      const track = streams[source]?.getTracks()[0] ?? null;
      if (sender.track !== track) {
        await sender.replaceTrack(track);
      }
      if (track && transceiver.currentDirection) {
        const parameters = sender.getParameters();
        // A muted track would still be encoded and sent to each peer as silence.
        const active = !(muted && source === "microphone");
        Object.assign(parameters.encodings[0] ?? {}, encodingLimits(source, peers), { active });
        // If the browser rejects a limit, its congestion control still applies.
        await sender.setParameters(parameters).catch(() => undefined);
      }
    }
  }

  #transceivers() {
    return this.#rtc.getTransceivers().flatMap((transceiver, index) => {
      const source = SOURCES[index];
      return source ? [{ source, transceiver }] : [];
    });
  }

  /** Runs steps one at a time. A failed step or a full queue closes the connection. */
  #enqueue(step: () => Promise<void>): void {
    if (this.#pendingSteps === MAX_PENDING_STEPS) {
      this.#abort();
      return;
    }
    this.#pendingSteps++;
    this.#steps = this.#steps
      .then(() => (this.state === "closed" ? undefined : step()))
      .catch(() => this.#abort())
      .finally(() => this.#pendingSteps--);
  }

  #abort(): void {
    if (this.state !== "closed") {
      this.close();
      this.#host.onChange();
    }
  }
}
