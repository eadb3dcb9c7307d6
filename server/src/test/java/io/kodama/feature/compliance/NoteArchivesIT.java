package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.RoomId;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that holds and the personal archive cover the editors of another user's note. */
class NoteArchivesIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser author = api.createUser();
  private final ApiUser editor = api.createUser();
  private final RoomId room = api.createGroup(author, editor);
  private final String note = "/rooms/" + room + "/messages/1";

  enum Removal {
    LATER_EDITS,
    MESSAGE,
    ROOM,
    EDITOR
  }

  @BeforeEach
  void editNote() {
    ApiFixture.sendMessages(author, room, 1);
    author.put(note + "/note", Map.of());
    edit(editor, "by the editor");
    edit(author, "by the author");
  }

  private void edit(ApiUser user, String content) {
    long rev = user.get(note).json().path("rev").asLong();
    assertThat(user.patch(note, Map.of("content", content, "rev", rev)).status()).isEqualTo(200);
  }

  @Test
  void shouldExportAnEditorsOwnVersions() {
    assertThat(
            DownloadedArchive.download(editor, "/users/me/archive")
                .json("note-versions.json")
                .findValuesAsText("content"))
        .containsExactly("by the editor");
  }

  @Test
  void shouldNotExportLaterEditsToAnAuthorWhoHasLeft() {
    String members = "/rooms/" + room + "/members/";
    assertThat(author.delete(members + author.id()).status()).isEqualTo(204);
    edit(editor, "zqxlaterk");

    DownloadedArchive archive = DownloadedArchive.download(author, "/users/me/archive");

    assertThat(archive.json("messages.json").findValuesAsText("content")).containsExactly("…");
    assertThat(archive.json("note-versions.json").findValuesAsText("content"))
        .contains("by the author")
        .doesNotContain("zqxlaterk");
  }

  @ParameterizedTest
  @EnumSource
  void shouldHoldAnEditorsVersions(Removal removal) {
    String hold =
        "/admin/holds/"
            + api.admin()
                .post("/admin/holds", Map.of("user_id", editor.id(), "reason", "Case"))
                .text("hold_id");
    try {
      switch (removal) {
        case LATER_EDITS -> {
          for (int i = 0; i < 50; i++) {
            edit(author, "edit " + i);
          }
        }
        case MESSAGE -> author.delete(note);
        case ROOM -> author.delete("/rooms/" + room);
        case EDITOR -> api.admin().delete("/admin/users/" + editor.id() + "?messages=delete");
      }

      assertThat(author.get(note + "/versions?limit=50").body()).doesNotContain("by the editor");
      assertThat(
              DownloadedArchive.download(api.admin(), hold + "/archive")
                  .json("notes.json")
                  .findValuesAsText("content"))
          .containsExactly("by the editor");
    } finally {
      api.admin().delete(hold);
      while (api.database.transact("sweep", LegalHoldStore::sweep)) {}
    }
  }
}
