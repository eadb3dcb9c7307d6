package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a {@link MessageReport}. */
public enum ReportState {
  @JsonProperty("open")
  OPEN,
  @JsonProperty("closed")
  CLOSED
}
