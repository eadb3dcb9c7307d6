package io.kodama.core.auth;

/** The username and display name of a new account. */
public record AccountName(String username, String displayName) {}
