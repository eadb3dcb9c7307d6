package io.kodama.verify.workload;

/** A simulated user. */
public record SimulatedUser(int number, String userId, String token) {

  /** Omits the token so that it never appears in a log. */
  @Override
  public String toString() {
    return "SimulatedUser[" + number + ", " + userId + "]";
  }
}
