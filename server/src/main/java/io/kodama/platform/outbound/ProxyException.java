package io.kodama.platform.outbound;

import java.io.IOException;

/** The outbound proxy did not forward a request. The message states what to check. */
final class ProxyException extends IOException {

  private static final long serialVersionUID = 1;

  ProxyException(OutboundProxy proxy, String problem) {
    super("the proxy " + proxy + " " + problem);
  }
}
