package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of reports. {@code nextCursor} is null on the last page. */
public record ReportPage(List<MessageReport> reports, @Nullable String nextCursor) {}
