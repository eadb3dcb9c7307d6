package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteSpec;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks how clients and Prometheus reach the servers. */
@Tag("system")
class HelmRoutingTest extends HelmChartFixture {

  /** Rejects unknown Gateway API fields, which its models would otherwise collect silently. */
  private static final ObjectMapper GATEWAY_API =
      JsonMapper.builder()
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                  return false;
                }
              })
          .build();

  @Test
  void shouldRouteThroughGatewayApi() {
    Map<String, Object> route =
        Map.of(
            "httpRoute.enabled", true,
            "httpRoute.host", "chat.example.org",
            "httpRoute.gateways[0].name", "public",
            "httpRoute.gateways[0].namespace", "gateways");
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, route);

    HTTPRouteSpec spec =
        GATEWAY_API.convertValue(findByKind(objects, "HTTPRoute"), HTTPRoute.class).getSpec();
    assertThat(spec.getParentRefs())
        .extracting(ParentReference::getNamespace, ParentReference::getName)
        .containsExactly(tuple("gateways", "public"));
    assertThat(spec.getRules())
        .extracting(rule -> rule.getMatches().getFirst().getPath().getValue())
        .containsExactly("/ws", "/");
    assertThat(spec.getRules())
        .extracting(rule -> rule.getBackendRefs().getFirst().getName())
        .containsExactly("kodama-gateway", "kodama-api");
    assertThat(names(objects, "Service")).contains("kodama-gateway", "kodama-api");

    assertThatThrownBy(() -> render(MINIMAL_VALUES, Map.of("httpRoute.enabled", true)))
        .hasMessageContaining("httpRoute.gateways");
  }

  /** Otherwise all clients would have the controller's address and share one sign-in rate limit. */
  @Test
  void shouldTrustProxyHeadersFromIngressController() {
    assertThat(trustedProxies(render(MINIMAL_VALUES)))
        .hasSize(4)
        .allSatisfy(value -> assertThat(value).startsWith("10.0.0.0/8,").contains("fc00::/7"));
    assertThat(
            trustedProxies(
                render(MINIMAL_VALUES, Map.of("settings.http\\.trusted-proxies", "10.1.2.0/24"))))
        .hasSize(4)
        .containsOnly("10.1.2.0/24");
  }

  private static List<String> trustedProxies(List<Map<String, Object>> objects) {
    Pattern variable = Pattern.compile("name=KODAMA_HTTP_TRUSTED_PROXIES, value=([^}]*)}");
    return objects.stream()
        .filter(object -> "Deployment".equals(object.get("kind")))
        .flatMap(object -> variable.matcher(object.toString()).results())
        .map(found -> found.group(1))
        .toList();
  }

  @Test
  void shouldRouteWebSocketsUnderBasePathAndEverythingElseToApi() {
    HelmManifest manifest =
        manifest(
            """
            settings: {http.base-path: /chat}
            ingress: {enabled: true, host: "*.example.org", tlsSecret: tls}
            httpRoute: {enabled: true, host: example.org, gateways: [{name: public}]}
            """);
    assertThat(manifest.object("Ingress", "kodama").at("/spec/rules/0/http/paths"))
        .extracting(
            path -> path.path("path").asText(),
            path -> path.path("pathType").asText(),
            path -> path.at("/backend/service/name").asText())
        .containsExactly(
            tuple("/ws", "Exact", "kodama-gateway"),
            tuple("/chat/ws", "Exact", "kodama-gateway"),
            tuple("/", "Prefix", "kodama-api"));
    JsonNode rules = manifest.object("HTTPRoute", "kodama").at("/spec/rules");
    assertThat(rules.path(0).findValuesAsText("value")).containsExactly("/ws", "/chat/ws");
    assertThat(rules.findValuesAsText("request")).containsExactly("0s", "0s");
  }

  @Test
  void shouldFollowHttpPort() {
    assertThat(manifest("settings: {http.port: 9090}").container("api").path("ports"))
        .containsExactly(yaml("{name: http, containerPort: 9090}"));
  }

  /** The alerts and dashboards select servers by these labels. */
  @Test
  void shouldLabelMetricsWithRoleAndPod() {
    HelmManifest manifest = manifest("serviceMonitor: {enabled: true}");
    assertThat(
            manifest.object("ServiceMonitor", "kodama-metrics").at("/spec/endpoints/0/relabelings"))
        .extracting(
            rule -> rule.at("/sourceLabels/0").asText(), rule -> rule.path("targetLabel").asText())
        .containsExactly(
            tuple("__meta_kubernetes_pod_label_app_kubernetes_io_component", "job"),
            tuple("__meta_kubernetes_pod_name", "instance"));
  }
}
