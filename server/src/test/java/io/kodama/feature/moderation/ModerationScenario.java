package io.kodama.feature.moderation;

import static io.kodama.app.api.ApiFixture.newMessage;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A channel with an owner and two members, and the assertions that the moderation tests share. */
abstract class ModerationScenario {
  final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(3);
  final ApiUser owner = users.get(0);
  final ApiUser ann = users.get(1);
  final ApiUser ben = users.get(2);
  final RoomId roomId = api.createChannel("moderated", owner, ann, ben);
  final String room = "/rooms/" + roomId;

  static TestResponse expect(int status, TestResponse response) {
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    return response;
  }

  static void expect(int status, String code, TestResponse response) {
    assertThat(expect(status, response).code()).isEqualTo(code);
  }

  static TestResponse send(ApiUser user, String room, String content) {
    return user.post(room + "/messages", newMessage(content));
  }

  /** Returns a target's moderation entries in the audit log, oldest first. */
  List<String> audited(Object target) {
    return query(
        "SELECT concat_ws(' ', action, detail) FROM audit_log a WHERE target = '%s' AND action ~ 'banned|blocked|report|slow' ORDER BY a"
            .formatted(target));
  }

  List<String> query(String sql) {
    return api.database.transact(
        "run a test statement",
        connection -> {
          List<String> values = new ArrayList<>();
          try (Statement statement = connection.createStatement();
              ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
              values.add(rows.getString(1));
            }
          }
          return values;
        });
  }
}
