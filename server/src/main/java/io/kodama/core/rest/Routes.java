package io.kodama.core.rest;

import java.util.List;

/** A group of related endpoints. */
public interface Routes {

  List<Endpoint> endpoints();
}
