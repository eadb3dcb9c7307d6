package io.kodama.feature.importexport.exports;

/** The export format. */
public enum OutputFormat {
  /** For another Kodama server, with all message content. */
  KODAMA,
  /** For Mattermost and other tools that read its bulk import format. */
  MATTERMOST,
  /** For reading in a browser without a server. */
  HTML
}
