package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RemoteMessageStoreContractTest;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class MessageDetailsCodecTest {

  /** The persisted format, which must not change. */
  private static final String STORED_JSON =
      """
      {"rev":9,"edited":"2026-05-01T12:00:00.123456Z","pinned":"2026-05-01T12:00:01.123Z","quote":1,"thread":2,"in_room":true,"quiet":true,\
      "replies":[4,11,"2026-05-01T12:00:00.123Z",[2,1]],"mentions":[[0,4,2],[5,9,null]],\
      "files":[[7,"木 \\"1\\".png","image/png",900,40,30,null,[160,480]],[8,"a.ogg","audio/ogg",5,0,0,1500,[]]],\
      "buttons":[["ok","了解",1],["no","No",0]],"reactions":[["👍",1,[2]]],"given":[[2,"👍",8,true],[1,"承知",9,false]]}""";

  private final Message text = CassandraRemoteMessageStoreIT.message(new RoomId(1), 3);
  private final Message withExtras = RemoteMessageStoreContractTest.withAllFields(text, 9);
  private final Message whole = withExtras.with(MessageExtras.NONE);

  @Test
  void shouldRoundTripStoredFormat() {
    assertThat(MessageDetailsCodec.write(whole, RemoteMessageStoreContractTest.REACTIONS))
        .isEqualTo(STORED_JSON);
    assertThat(MessageDetailsCodec.read(text, STORED_JSON)).isEqualTo(whole);
    assertThat(MessageDetailsCodec.reactions(STORED_JSON))
        .isEqualTo(RemoteMessageStoreContractTest.REACTIONS);
  }

  @Test
  void shouldRoundTripExtras() {
    String json = MessageDetailsCodec.write(withExtras, RemoteMessageStoreContractTest.REACTIONS);

    assertThat(json).contains("\"extras\":\"{\\\"groups\\\":[[10,14,7],[15,20,0]]}\"");
    assertThat(MessageDetailsCodec.read(text, json)).isEqualTo(withExtras);
  }

  @Test
  void shouldOmitAbsentFieldsAndIgnoreUnknownOnes() {
    assertThat(MessageDetailsCodec.write(text, List.of())).isEmpty();
    assertThat(MessageDetailsCodec.write(text.withRev(3), List.of())).isEqualTo("{\"rev\":3}");
    assertThat(MessageDetailsCodec.read(text, "{\"rev\":3,\"of a later day\":[1]}"))
        .isEqualTo(text.withRev(3));
  }
}
