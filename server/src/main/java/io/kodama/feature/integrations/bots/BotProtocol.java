package io.kodama.feature.integrations.bots;

/** The format in which the server calls a bot. A bot of either protocol can use both APIs. */
public enum BotProtocol {
  /** Commands and button presses go to the bot's URL as Standard Webhooks. */
  KODAMA,

  /** Events, commands and actions go to the bot's URL, or over Socket Mode if it has none. */
  SLACK
}
