package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the audit log, newest first. {@code nextCursor} is null on the last page. */
public record AuditPage(List<AuditEntry> entries, @Nullable String nextCursor) {}
