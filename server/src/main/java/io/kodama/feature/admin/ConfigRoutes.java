package io.kodama.feature.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.config.RuntimeConfig;
import io.kodama.platform.config.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets administrators read and change the runtime settings. */
record ConfigRoutes(RuntimeSettings settings) implements Routes {

  record SettingView(
      String key,
      String value,
      @JsonProperty("default") String defaultText,
      boolean locked,
      boolean secret,
      @JsonProperty("is_set") boolean isSet,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String problem) {
    static SettingView of(RuntimeConfig.Entry entry) {
      Setting<?> setting = entry.setting();
      return new SettingView(
          setting.key(),
          entry.value(),
          setting.defaultText(),
          entry.locked(),
          setting.secret(),
          entry.isSet(),
          entry.problem());
    }
  }

  record ConfigView(
      List<SettingView> settings,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String publicUrl) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/config", Permission.ADMIN_READ, _ -> list()),
        Endpoint.of("PATCH", "/admin/config", Permission.ADMIN_MANAGE, this::update)
            .audited(Action.SETTINGS_CHANGED));
  }

  private ApiResponse list() {
    settings.refresh(); // The previous request may have changed them on another node.
    return ApiResponse.ok(
        new ConfigView(
            settings.current().entries().stream().map(SettingView::of).toList(),
            settings.current().config().http().publicUrl().orElse(null)));
  }

  private ApiResponse update(ApiRequest request) {
    settings.update(ConfigChange.read(request), request);
    return list();
  }
}
