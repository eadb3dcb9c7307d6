package io.kodama.feature.calls;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.time.Duration;

/** Fills this feature's tables with marked data. */
final class CallsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) throws Exception {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    try (RawConnection connection = RawConnection.open(user.api().server())) {
      connection.sendText(
          "{'type':'hello','token':'%s','device_id':'%s','features':['calls']}"
              .formatted(user.token(), marker)
              .replace('\'', '"'));
      String session =
          connection.await(ServerFrame.Welcome.class, Duration.ofMinutes(1)).sessionId();
      String call = "POST /rooms/" + user.createRoom(admin) + "/call";
      user.call(call, "{'session_id':'%s'}", session);
      user.call(call + "/leave", "{'session_id':'%s'}", session);
      scenario.awaitRow("message_changes WHERE extras -> 'call' IS NOT NULL");
    }
  }
}
