// These functions run in the page, so they must not refer to anything outside their bodies.

declare global {
  /** Every peer connection and captured track of the page, in creation order. */
  var webrtcProbe: { connections: RTCPeerConnection[]; tracks: MediaStreamTrack[] };
}

/** What one peer connection has received, and over which candidate pair. */
export interface PeerStats {
  /** The position in creation order. It changes if the app replaces the connection. */
  readonly index: number;
  readonly state: RTCPeerConnectionState;
  readonly audioEnergy: number;
  readonly cameraFrames: number;
  readonly screenFrames: number;
  readonly localType: RTCIceCandidateType | undefined;
  readonly remoteType: RTCIceCandidateType | undefined;
  readonly localAddress: string | undefined;
  readonly relayProtocol: string | undefined;
  /** Changes with each ICE restart. */
  readonly iceUfrag: string | undefined;
}

/** An init script that records peer connections and captured tracks. */
export function installProbe(): void {
  globalThis.webrtcProbe = { connections: [], tracks: [] };
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      webrtcProbe.connections.push(this);
    }
  };
  const devices = navigator.mediaDevices;
  for (const method of devices ? (["getUserMedia", "getDisplayMedia"] as const) : []) {
    const capture = devices[method].bind(devices);
    devices[method] = async (constraints?: MediaStreamConstraints) => {
      const stream = await capture(constraints);
      webrtcProbe.tracks.push(...stream.getTracks());
      return stream;
    };
  }
}

/**
 * An init script that captures small, slow video and unprocessed audio from the devices that the app
 * chooses. Encoding and echo cancellation take most of a call's CPU time.
 */
export function lowerMediaQuality(): void {
  const audio = {
    echoCancellation: false,
    noiseSuppression: false,
    autoGainControl: false,
    channelCount: 1,
  };
  const video = { width: 320, height: 180, frameRate: 5 };
  const override = (requested: unknown, lower: object) =>
    Boolean(requested) && { ...Object(requested), ...lower };
  const devices = navigator.mediaDevices;
  for (const method of devices ? (["getUserMedia", "getDisplayMedia"] as const) : []) {
    const capture = devices[method].bind(devices);
    devices[method] = (requested: MediaStreamConstraints = {}) =>
      capture({
        ...requested,
        audio: override(requested.audio, audio),
        video: override(requested.video, video),
      });
  }
}

/** Returns the statistics of each open peer connection. */
export function readPeerStats(): Promise<PeerStats[]> {
  const open = webrtcProbe.connections.filter(({ signalingState }) => signalingState !== "closed");
  return Promise.all(
    open.map(async (connection) => {
      const report = await connection.getStats();
      const entries = [...report.values()];
      const [audio, camera, screen] = connection
        .getReceivers()
        .map(({ track }) =>
          entries.find((item) => item.type === "inbound-rtp" && item.trackIdentifier === track.id),
        );
      // Firefox marks the selected pair instead of naming it in the transport.
      const pairId = entries.find((item) => item.type === "transport")?.selectedCandidatePairId;
      const pair = entries.find((item) => item.id === pairId || item.selected);
      const local = report.get(pair?.localCandidateId);
      return {
        index: webrtcProbe.connections.indexOf(connection),
        state: connection.connectionState,
        audioEnergy: audio?.totalAudioEnergy ?? 0,
        cameraFrames: camera?.framesDecoded ?? 0,
        screenFrames: screen?.framesDecoded ?? 0,
        localType: local?.candidateType,
        remoteType: report.get(pair?.remoteCandidateId)?.candidateType,
        localAddress: local?.address,
        relayProtocol: local?.relayProtocol,
        iceUfrag: connection.currentLocalDescription?.sdp.match(/a=ice-ufrag:(\S+)/)?.[1],
      };
    }),
  );
}
