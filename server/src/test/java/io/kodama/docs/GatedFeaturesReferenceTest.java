package io.kodama.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Features;
import io.kodama.platform.version.GatedFeature;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GatedFeaturesReferenceTest {
  @Test
  void shouldRegisterEveryGatedFeature() {
    assertThat(Features.GATES)
        .as("Features.GATES")
        .containsExactlyInAnyOrderElementsOf(ServerConstants.ofType(GatedFeature.class));
  }

  @Test
  void shouldListEveryGatedFeature() throws IOException {
    GeneratedPage.assertCurrent(
        "gated-features.md",
        Features.GATES.isEmpty()
            ? "\nThis release has no gated features.\n"
            : "\n| Feature | Needs | Unavailable action | What an older process does |\n|---|---|---|---|\n"
                + Features.GATES.stream()
                    .map(
                        one ->
                            "| `%s` | %s | %s | %s |\n"
                                .formatted(one.id(), one.since(), one.action(), one.hazard()))
                    .collect(Collectors.joining()));
  }
}
