package io.kodama.feature.email;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.auth.Secrets;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates accounts as an import leaves them, and invitations to their addresses. */
record ImportedAccounts(ApiFixture api) {

  static String addressOf(ApiUser user) {
    return user.username() + "@imported.example";
  }

  ApiUser create() {
    ApiUser user = api.createUser();
    api.updateUser(user, "email", addressOf(user));
    new ImportStore(api.database)
        .saveMappings(ImportStore.Kind.USER, Map.of("slack:" + user.id(), user.userId().value()));
    return user;
  }

  /** Returns the code that the email would contain. No mailer can replace it. */
  String invite(ApiUser inviter, String address, RoomId... rooms) {
    List<String> roomIds = Stream.of(rooms).map(RoomId::toString).toList();
    String code = inviter.post("/invites", Map.of("uses", 1, "room_ids", roomIds)).text("code");
    api.database
        .query(Sql.parse("UPDATE codes SET email = :email WHERE hash = :hash"))
        .set("email", address)
        .set("hash", Secrets.hash(code).value())
        .update();
    return code;
  }
}
