package io.kodama.feature.streams;

import static io.kodama.platform.config.SettingType.duration;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;

/** Settings for streaming answers. */
public final class StreamSettings {

  /** The idle timeout of a stream. */
  public static final SettingsGroup<Duration> GROUP = new SettingsGroup<>(StreamSettings::read);

  private static final Setting<Duration> IDLE_TIMEOUT =
      GROUP.add(
          "streams.idle-timeout",
          "2m",
          duration("1s", "15m"),
          "Time without an append after which the server ends a bot's streamed answer and stores"
              + " the text so far. Increase it for bots that pause for slow tool calls.");

  private StreamSettings() {}

  private static Duration read(SettingValues v) {
    return v.get(IDLE_TIMEOUT);
  }
}
