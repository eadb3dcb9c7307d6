package io.kodama.platform.version;

/**
 * A feature of this release that stays off while a process of the previous one runs. {@code
 * app.Features} lists all of them. {@code Endpoint.gated} and {@code GatedDrafts} enforce them for
 * routes and messages, and other code calls {@link ClusterVersions#require}. Delete the constants
 * and their checks after each release.
 *
 * @param id the name that operators see, in snake case
 * @param action what a user cannot do yet, as the subject of a sentence
 * @param hazard what an older process would get wrong
 */
public record GatedFeature(String id, Release since, String action, String hazard) {}
