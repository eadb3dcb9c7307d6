/** Matches the audio and video elements that users control. Calls and alert sounds are not players. */
export const PLAYERS = "[data-player]";

/** Pauses the players of the page, when another one, a recording or a call starts. */
export function pausePlayers(except?: HTMLMediaElement): void {
  for (const player of document.querySelectorAll<HTMLMediaElement>(PLAYERS)) {
    if (player !== except && !player.paused) {
      player.pause();
    }
  }
}
