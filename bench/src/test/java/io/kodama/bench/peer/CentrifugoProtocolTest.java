package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class CentrifugoProtocolTest {

  @Test
  void shouldEncodePublishCommand() {
    ByteBuf out = Unpooled.buffer();

    new CentrifugoProtocol("token", room -> "r" + room, null).encodePublish(7, "hi", out);

    assertThat(ByteBufUtil.hexDump(out))
        .isEqualTo("0c" + "0802" + "3a08" + "0a027237" + "12026869");
  }

  @Test
  void shouldContinueHistoryAtOldestOffset() {
    String newer = "0a0b" + "220162" + "2a030a0130" + "30ad02"; // "b" with client info, at 301
    String older = "0a06" + "220161" + "30ac02"; // "a" at 300
    String reply = "0803" + "5a1c" + newer + older + "12026570" + "18ad02";

    Chat.Page page =
        CentrifugoProtocol.parsePage(Unpooled.wrappedBuffer(HexFormat.of().parseHex(reply)));

    assertThat(page).isEqualTo(new Chat.Page(List.of("b", "a"), "300 ep"));
  }

  @Test
  void shouldSignTokenWithHs256() {
    var driver = new CentrifugoDriver(URI.create("http://127.0.0.1"), "your-256-bit-secret");

    assertThat(driver.token("{\"sub\":\"1234567890\",\"name\":\"John Doe\",\"iat\":1516239022}"))
        .endsWith(".SflKxwRJSMeKKF2QT4fwpMeJf36POk6yJV_adQssw5c");
  }
}
