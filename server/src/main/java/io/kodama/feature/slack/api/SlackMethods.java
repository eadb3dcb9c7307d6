package io.kodama.feature.slack.api;

import java.util.List;

/** A group of related Web API methods. */
public interface SlackMethods {
  List<SlackMethod> methods();
}
