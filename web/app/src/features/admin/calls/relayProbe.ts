export type RelayOutcome = "working" | "unreachable" | "rejected" | "full" | "blocked" | "failed";

export interface RelayResult {
  readonly url: string;
  readonly outcome: RelayOutcome;
  /** The error that the relay or the browser reported, in English. */
  readonly detail?: string;
}

/** A relay and the credentials for it. */
type Relay = RTCIceServer & { readonly urls: string };

/** The limit for allocating ports, and again for passing data. Browsers would retry for longer. */
const TIMEOUT_MS = 15_000;

/** STUN error codes (RFC 8656). Browsers report 701 if they get no response. */
const ERRORS: Readonly<Record<number, RelayOutcome>> = {
  401: "rejected",
  486: "full",
  508: "full",
  701: "unreachable",
};

/** Tests each TURN URL separately. Returns no results if there are only STUN servers. */
export function probeRelays(servers: readonly RTCIceServer[]): Promise<RelayResult[]> {
  const relays = servers
    .flatMap((server) => [server.urls].flat().map((urls) => ({ ...server, urls })))
    .filter(({ urls }) => /^turns?:/i.test(urls));
  return Promise.all(relays.map(async (relay) => ({ url: relay.urls, ...(await probe(relay)) })));
}

/** Sends a message between two connections in this page that may use only the relay. */
async function probe(relay: Relay): Promise<Omit<RelayResult, "url">> {
  const connections: RTCPeerConnection[] = [];
  let error: RTCPeerConnectionIceErrorEvent | undefined;
  const connect = () => {
    const connection = new RTCPeerConnection({ iceServers: [relay], iceTransportPolicy: "relay" });
    connections.push(connection);
    connection.addEventListener("icecandidateerror", (event) => {
      // Each network interface reports its own error. A response from the relay says the most.
      if (!error || error.errorCode >= 600) {
        error = event;
      }
    });
    return connection;
  };
  try {
    const [sender, receiver] = [connect(), connect()];
    const channel = sender.createDataChannel("probe");
    channel.onopen = () => channel.send("probe");
    const received = new Promise<boolean>((resolve) => {
      receiver.ondatachannel = (event) => {
        event.channel.onmessage = () => resolve(true);
      };
    });
    if ((await allocate(sender, receiver)) && (await allocate(receiver, sender))) {
      return { outcome: (await orTimeout(received)) ? "working" : "blocked" };
    }
    return error
      ? {
          outcome: ERRORS[error.errorCode] ?? "failed",
          detail: `${error.errorCode} ${error.errorText}`.trim(),
        }
      : { outcome: "unreachable" };
  } catch (cause) {
    // WebRTC is disabled, or the browser does not accept the URL.
    return { outcome: "failed", detail: String(cause) };
  } finally {
    for (const connection of connections) {
      connection.close();
    }
  }
}

/**
 * Waits for a port on the relay, then passes the offer or answer that names it to the peer. Returns
 * whether the relay granted one.
 */
async function allocate(connection: RTCPeerConnection, peer: RTCPeerConnection): Promise<boolean> {
  const granted = new Promise<boolean>((resolve) => {
    connection.onicecandidate = ({ candidate }) => resolve(Boolean(candidate?.candidate));
  });
  await connection.setLocalDescription();
  const description = (await orTimeout(granted)) && connection.localDescription;
  if (description) {
    await peer.setRemoteDescription(description);
  }
  return Boolean(description);
}

function orTimeout(step: Promise<boolean>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, TIMEOUT_MS, false);
    void step.then(resolve).finally(() => clearTimeout(timer));
  });
}
