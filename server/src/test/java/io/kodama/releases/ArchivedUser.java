package io.kodama.releases;

/**
 * A user of a released server, with that user's credentials.
 *
 * @param device the device that both tokens were issued to
 * @param accessToken an expired token, whose claims can be signed again with the server's key
 */
public record ArchivedUser(
    String username, String password, String device, String accessToken, String refreshToken) {}
