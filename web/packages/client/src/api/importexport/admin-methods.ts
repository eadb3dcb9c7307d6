import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, UploadOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { Export, Import, ImportMapping, ListEncoding } from "../schemas.js";

/** The `AdminApi` methods for imports and exports. */
export abstract class AdminImportExportMethods extends ApiBase {
  /** Starts an import of another chat service's export file. Poll `import` for the progress. */
  beginImport(
    file: Blob,
    options: UploadOptions & {
      readonly dryRun?: boolean;
      /** The encoding of a text file without a byte order mark. The default is UTF-8. */
      readonly encoding?: ListEncoding | undefined;
      /** The ID of a dry run whose mapping from `setImportMapping` applies. */
      readonly mappingFrom?: string | undefined;
    } = {},
  ): Promise<Import> {
    const name = options.name ?? (file instanceof File ? file.name : undefined);
    const path = withQuery("/admin/imports", {
      name,
      dry_run: String(options.dryRun === true),
      encoding: options.encoding,
      mapping_from: options.mappingFrom,
    });
    return this.http.upload(path, file, options);
  }

  import(importId: string, options?: CallOptions): Promise<Import> {
    const path = `/admin/imports/${encodeURIComponent(importId)}`;
    return this.http.get(path, options);
  }

  /** Stores which users of a dry run already have an account. */
  setImportMapping(importId: string, mapping: ImportMapping, options?: CallOptions): Promise<void> {
    const path = `/admin/imports/${encodeURIComponent(importId)}/mapping`;
    return this.http.put(path, toWire(mapping), options);
  }

  /** Starts an export of all rooms, including private ones. `url` is a single-use download link. */
  beginExport(
    format: "html" | "mattermost" | "kodama",
    options?: CallOptions,
  ): Promise<Export & { readonly url: string }> {
    return this.http.post(withQuery("/admin/exports", { format }), undefined, options);
  }

  export(exportId: string, options?: CallOptions): Promise<Export> {
    const path = `/admin/exports/${encodeURIComponent(exportId)}`;
    return this.http.get(path, options);
  }
}
