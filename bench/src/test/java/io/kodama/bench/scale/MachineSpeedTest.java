package io.kodama.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class MachineSpeedTest {

  private static Run run(Part part, int users, double generatorCpu, double postgresCpu) {
    Costs load = Costs.none();
    load.add(MachineSpeed.GENERATOR, Cost.CPU, generatorCpu);
    load.add("postgres", Cost.CPU, postgresCpu);
    load.add("postgres", Cost.STATEMENTS, 200);
    return new Run(part, Layout.MINIMAL, users, users / 20.0, 1, 0, load, Costs.none());
  }

  @Test
  void shouldRemoveOnlyTheSlowdownThatTheGeneratorShares() {
    Run fast = run(Part.APIS, 2000, 50, 100);
    Run slow = run(Part.APIS, 2000, 150, 600);

    MachineSpeed speed = MachineSpeed.fit(List.of(fast, slow));

    assertThat(speed.correct(fast).load().of(Resource.POSTGRES_CPU)).isCloseTo(200, within(0.01));
    assertThat(speed.correct(slow).load().of(Resource.POSTGRES_CPU)).isCloseTo(400, within(0.01));
    assertThat(speed.correct(slow).load().of(Resource.STATEMENTS)).isEqualTo(200);
  }

  @Test
  void shouldAllowForTheLoadWithoutFittingTheCheck() {
    Run busy = run(Part.USERS, 4000, 120, 1);
    Run check = run(Part.CHECK, 3000, 190, 1);

    MachineSpeed speed = MachineSpeed.fit(List.of(run(Part.APIS, 2000, 70, 1), busy, check));

    assertThat(speed.during(busy)).isCloseTo(1, within(0.001));
    assertThat(speed.during(check)).isCloseTo(0.5, within(0.001));
  }

  @Test
  void shouldNotCorrectRunWithoutReference() {
    Run check = run(Part.CHECK, 3000, 190, 1);

    assertThat(MachineSpeed.fit(List.of(check)).correct(check)).isEqualTo(check);
  }
}
