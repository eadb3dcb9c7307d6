package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The notification settings that {@link AccountApi#setNotifications} does not replace.
 *
 * @param pausedUntil null unless notifications are paused
 * @param largeChannelLevel {@code all} or {@code mentions}; null until it is set, which means
 *     {@code all}
 */
public record NotificationOptions(
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> keywords,
    @Nullable Instant pausedUntil,
    @Nullable String largeChannelLevel) {}
