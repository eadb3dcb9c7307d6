package io.kodama.feature.attachments;

import io.kodama.core.audit.AuditScope;
import io.kodama.core.store.Actor;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.core.uploads.ScanResult;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.model.FileId;
import io.kodama.platform.blob.Blob;
import java.io.IOException;
import java.util.Optional;

/**
 * Decides whether a stored file may leave the server. A file that is not known to be clean is
 * scanned on each request, so correcting a signature or a limit releases it. Nothing is deleted.
 */
public record StoredFileScanner(UploadPolicy policy, FileStore store) {

  /**
   * Scans a file and records the verdict. Only its first detection is audited.
   *
   * @throws FileRejectedException unless the file is clean or scanning is off
   */
  public void scan(FileId file, Blob content, Actor reader) throws IOException {
    ScanResult result = policy.scan(content).orElse(null);
    if (result == null) {
      return;
    }
    if (result instanceof ScanResult.Clean) {
      store.saveVerdict(file, true);
    } else if (result instanceof ScanResult.Infected) {
      Optional<FileStore.ScanState> state = store.findScanState(file); // empty for a held file
      if (state.filter(FileStore.ScanState::isInfected).isEmpty()) {
        policy.audit(
            result,
            reader,
            event ->
                event
                    .in(state.map(FileStore.ScanState::room).stream().toList())
                    .with("file_id", file));
        store.saveVerdict(file, false);
      }
    }
    FileRejectedException.requireClean(result);
  }

  /**
   * Returns whether an export may contain the file.
   *
   * @throws IOException if the scanner is unavailable, which must fail the export
   */
  public boolean isExportable(FileId file, Blob content) throws IOException {
    try {
      if (policy.isScanning()
          && store.findScanState(file).filter(FileStore.ScanState::isClean).isEmpty()) {
        scan(file, content, AuditScope.currentActor());
      }
      return true;
    } catch (FileRejectedException e) {
      e.rethrowIfTemporary();
      return false;
    }
  }
}
