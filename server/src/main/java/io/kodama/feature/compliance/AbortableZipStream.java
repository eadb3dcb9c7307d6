package io.kodama.feature.compliance;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipOutputStream;

/** A ZIP stream that can be abandoned without completing the archive. */
public final class AbortableZipStream extends ZipOutputStream {

  public AbortableZipStream(OutputStream out) {
    super(out, StandardCharsets.UTF_8);
  }

  /** Frees the compressor. The archive is valid only if {@link #close} was called first. */
  public void release() {
    def.end();
  }
}
