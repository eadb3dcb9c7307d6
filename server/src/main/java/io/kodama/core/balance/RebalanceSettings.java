package io.kodama.core.balance;

import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.integer;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** Settings for {@link ConnectionRebalancer}. */
public record RebalanceSettings(boolean enabled, int threshold) {

  public static final SettingsGroup<RebalanceSettings> GROUP =
      new SettingsGroup<>(RebalanceSettings::read);

  private static final Setting<Boolean> ENABLED =
      GROUP.add(
          "gateway.rebalance",
          "true",
          flag(),
          "Whether a gateway in a cluster gradually asks clients to reconnect while another"
              + " gateway has far fewer connections. Turn it off if the load balancer uses sticky"
              + " sessions or weights.");
  private static final Setting<Integer> THRESHOLD =
      GROUP.add(
          "gateway.rebalance-threshold",
          "100",
          integer(2, 1_000_000),
          "Difference in connections between two gateways that is tolerated without rebalancing."
              + " A difference of up to 20% of the average is always tolerated.");

  private static RebalanceSettings read(SettingValues v) {
    return new RebalanceSettings(v.get(ENABLED), v.get(THRESHOLD));
  }
}
