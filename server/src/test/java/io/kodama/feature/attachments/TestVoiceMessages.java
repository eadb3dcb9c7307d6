package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiUser;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Creates voice messages. */
public final class TestVoiceMessages {

  public static final String NAME = "voice-message-1.wav";

  private TestVoiceMessages() {}

  /** Returns a second of silence as a WAV file. */
  public static byte[] wav() {
    int samples = 8_000;
    return ByteBuffer.allocate(44 + samples)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put("RIFF".getBytes(StandardCharsets.US_ASCII))
        .putInt(36 + samples)
        .put("WAVEfmt ".getBytes(StandardCharsets.US_ASCII))
        .putInt(16)
        .putShort((short) 1) // PCM
        .putShort((short) 1) // mono
        .putInt(samples)
        .putInt(samples)
        .putShort((short) 1)
        .putShort((short) 8)
        .put("data".getBytes(StandardCharsets.US_ASCII))
        .putInt(samples)
        .array();
  }

  /** Sends a voice message, and returns its file when the message is stored. */
  public static FileId send(ApiUser sender, RoomId room) {
    return send(sender, room, NAME, wav());
  }

  public static FileId send(ApiUser sender, RoomId room, String name, byte[] content) {
    String path = "/rooms/" + room;
    String file = sender.post(path + "/files?name=" + name, content).text("file_id");
    Map<String, ?> message = Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(file));
    assertThat(sender.post(path + "/messages", message).status()).isEqualTo(202);
    await().until(() -> sender.get(path + "/files").fieldValues("files", "file_id").contains(file));
    return FileId.parse(file).orElseThrow();
  }
}
