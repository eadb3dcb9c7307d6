package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that deleted or replaced message text remains in no table of any store. */
final class GoneIsGone implements Promise {

  private record Place(Event.Found found, long line) {}

  private final Findings findings = new Findings("Gone is gone");
  private final Wishes wishes;
  private final List<Place> places = new ArrayList<>();
  private final Set<Long> present = new HashSet<>();

  GoneIsGone(Wishes wishes) {
    this.wishes = wishes;
  }

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Found found) {
      places.add(new Place(found, line));
    } else if (event instanceof Event.Copied copied && copied.by().equals(Event.FRESH)) {
      present.add(copied.state().wording());
    }
  }

  @Override
  public Verdict verdict() {
    Set<Long> open = wishes.openWordings();
    for (Place place : places) {
      for (long wording : place.found().wordings()) {
        findings.checked();
        if (!present.contains(wording) && !open.contains(wording)) {
          findings.broken(
              "%s holds wording %d, which no message has any more"
                  .formatted(place.found().where(), wording),
              place.line());
        }
      }
    }
    return findings.verdict();
  }
}
