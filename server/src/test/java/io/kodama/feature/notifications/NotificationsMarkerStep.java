package io.kodama.feature.notifications;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class NotificationsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    String room = scenario.room();
    String marker = scenario.marker();
    user.call("PUT /devices/" + marker + "/push", "{'kind':'log'}");
    user.call("PUT /users/me/notifications", "{'level':'all'}");
    user.call("PUT /rooms/" + room + "/notifications", "{'level':'all'}");
    user.call("PUT /users/me/notifications/keywords", "{'keywords':['%s']}", scenario.word());
    user.call("PATCH /users/me/notifications/email", "{'language':'ja'}");
    user.call("PUT /users/me/locale", "{'language':'ja','time_zone':'Asia/Tokyo'}");
    // Only jobs write these rows, at times that a test cannot choose.
    scenario.execute(
        """
        INSERT INTO push_notices (user_id, room_id, device_id, newest_seq, since, due_at) VALUES (%1$s, %2$s, 'old %3$s', 1, now(), '%4$s');
        INSERT INTO push_log VALUES (%1$s, %2$s, 'old %3$s', '[]', now());
        INSERT INTO direct_pushes (user_id, device_id, created_at, due_at) VALUES (%1$s, '%3$s', now(), '%4$s');
        INSERT INTO missed_messages (user_id, room_id, after_seq, to_seq, not_before, due_at) VALUES (%1$s, %2$s, 0, 1, now(), '%4$s')"""
            .formatted(user.id(), room, marker, MarkerScenario.tomorrow()));
  }
}
