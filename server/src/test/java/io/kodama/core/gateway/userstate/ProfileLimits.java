package io.kodama.core.gateway.userstate;

/** The limits of this package, for the tests of the whole gateway. */
public final class ProfileLimits {

  public static final int MAX_PROFILES_PER_FRAME = ProfileSender.MAX_PROFILES_PER_FRAME;
  public static final int MAX_USERS = ProfileSubscription.MAX_USERS;
  public static final int MAX_USERS_PER_FRAME = ProfileSubscription.MAX_USERS_PER_FRAME;

  private ProfileLimits() {}
}
