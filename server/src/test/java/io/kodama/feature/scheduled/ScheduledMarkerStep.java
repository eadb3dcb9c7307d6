package io.kodama.feature.scheduled;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import java.util.UUID;

/** Leaves a series, which erasure hands over without its text and its poll. */
final class ScheduledMarkerStep implements MarkerStep {
  @Override
  public void run(MarkerScenario scenario) {
    scenario
        .user()
        .call(
            "POST /scheduled",
            "{'room_id':'%s','client_id':'%s','content':'%s','poll':{'options':['%s','No']},'repeat':{'kind':'last_working_day','time':'09:30','time_zone':'UTC','start_date':'2099-01-01'}}",
            scenario.room(),
            UUID.randomUUID(),
            scenario.word(),
            scenario.word());
  }
}
