package io.kodama.app.api;

import io.kodama.model.RoomId;
import java.io.IOException;

/**
 * Calls the audited operations of one feature, for {@link AuditedOperationsIT}. That test runs each
 * class of a feature's test package whose name ends in {@code AuditScenario}.
 */
public abstract class AuditScenario {
  protected final ApiFixture api = ApiFixture.shared();
  protected final ApiUser admin = api.admin();
  protected final ApiUser ann = api.createUser();
  protected final ApiUser ben = api.createUser();

  /** A group that Ann owns, and in which Ben is a member. */
  protected final RoomId roomId = api.createGroup(ann, ben);

  protected final String room = "/rooms/" + roomId;

  protected abstract void run() throws IOException;

  /** Sends a request without a token. */
  protected TestResponse post(String path, Object body) {
    return api.client.call(null, "POST", path, body);
  }
}
