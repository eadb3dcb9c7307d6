package io.kodama.client.http;

import java.util.List;
import java.util.Map;

/**
 * Manages the caller's account: sessions, devices and notifications. Threading is as in {@link
 * KodamaApi}.
 */
public final class AccountApi {

  private final HttpCalls calls;

  AccountApi(HttpCalls calls) {
    this.calls = calls;
  }

  /** Returns the caller's sessions, most recently used first. */
  public List<SignIn> signIns() {
    return calls.call("GET", "/auth/sign-ins", null, SignIns.class).signIns();
  }

  public void endSignIn(String signInId) {
    calls.call("DELETE", "/auth/sign-ins/" + Query.encode(signInId), null);
  }

  /** Revokes all sessions except the current one. */
  public void endOtherSignIns() {
    calls.call("DELETE", "/auth/sign-ins", null);
  }

  /** Changes the password and revokes all other sessions. */
  public void changePassword(String password, String newPassword) {
    calls.call("PUT", "/auth/password", Map.of("password", password, "new_password", newPassword));
  }

  /** Returns the push notification services that the server supports. */
  public PushOffer pushOffer() {
    return calls.call("GET", "/push", null, PushOffer.class);
  }

  /** Returns the caller's devices that have a session or a push subscription. */
  public List<Device> devices() {
    return calls.call("GET", "/devices", null, Devices.class).devices();
  }

  /**
   * Registers a device for push notifications about messages that no device has received. The
   * registration ends with its session.
   */
  public void notify(String deviceId, PushAddress address) {
    calls.call("PUT", push(deviceId), address);
  }

  public void stopNotifying(String deviceId) {
    calls.call("DELETE", push(deviceId), null);
  }

  /** Returns the caller's default notification settings, which rooms can override. */
  public NotificationSettings notifications() {
    return calls.call("GET", "/users/me/notifications", null, NotificationSettings.class);
  }

  public void setNotifications(NotificationSettings settings) {
    calls.call("PUT", "/users/me/notifications", settings);
  }

  private static String push(String deviceId) {
    return "/devices/" + Query.encode(deviceId) + "/push";
  }

  private record SignIns(List<SignIn> signIns) {}

  private record Devices(List<Device> devices) {}
}
