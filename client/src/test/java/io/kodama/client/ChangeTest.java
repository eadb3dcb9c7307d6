package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.Attachment;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the optimistic preview of a pending change. */
class ChangeTest {

  private static final Attachment PLAN =
      new Attachment("f1", "plan.txt", "text/plain", 4, null, null, null, List.of());

  private static Post post(String content, String type) {
    return Post.of(new Message("r1", 1, "m1", "ann", "c1", content, type, Instant.EPOCH))
        .files(List.of(PLAN))
        .build();
  }

  @Test
  void shouldShowOnlyFilesWhenEditRemovesText() {
    Post before = post("Here it is", "text");

    Message withoutText = Change.edit(before, "").preview(before, "ann").message();
    Post files = post("plan.txt", Post.FILE_TYPE);
    Message withText = Change.edit(files, "Here").preview(files, "ann").message();

    assertThat(withoutText).isEqualTo(files.message());
    assertThat(withText).isEqualTo(post("Here", "text").message());
  }
}
