/** Plays the other participants' audio, independently of what the page renders. */
export class Playback {
  readonly #players = new Map<MediaStream, HTMLAudioElement>();
  #speakerId = "";

  setStreams(streams: readonly MediaStream[]): void {
    for (const [stream, player] of this.#players) {
      if (!streams.includes(stream)) {
        player.srcObject = null;
        this.#players.delete(stream);
      }
    }
    for (const stream of streams.filter((item) => !this.#players.has(item))) {
      // Browsers allow autoplay while the page captures a microphone.
      const player = Object.assign(new Audio(), { autoplay: true, srcObject: stream });
      this.#players.set(stream, player);
      this.#route(player);
    }
  }

  /** Call it during a user gesture. Without a microphone, the browser may have blocked autoplay. */
  resume(): void {
    for (const player of this.#players.values()) {
      if (player.paused) {
        player.play().catch(() => undefined);
      }
    }
  }

  /** The empty id selects the system's default speaker. */
  setSpeaker(speakerId: string): void {
    this.#speakerId = speakerId;
    for (const player of this.#players.values()) {
      this.#route(player);
    }
  }

  #route(player: HTMLAudioElement): void {
    // If the speaker cannot be opened, the player keeps its previous one.
    player.setSinkId?.(this.#speakerId).catch(() => undefined);
  }
}
