/** The status of an import. */
export interface Import {
  readonly importId: string;
  readonly state: "running" | "done" | "failed";
  /** A description of the progress, or the failure reason. */
  readonly told: string;
  /** Empty until the import is done. */
  readonly report: {
    /** In each entry, `read` is the sum of the other counts. */
    readonly counted?: Readonly<Record<string, ImportCounts>>;
    /** Notes to review, then the first skipped or failed records with position and reason. */
    readonly named?: readonly string[];
  };
}

/** The status of an export of all rooms. */
export interface Export {
  readonly exportId: string;
  readonly state: "running" | "done" | "failed";
  readonly rooms: number;
  /** The total number of rooms; 0 until the download starts. */
  readonly allRooms: number;
  readonly messages: number;
  /** The download path on the server. Returned only when the export is created. */
  readonly url?: string;
}

export interface ImportCounts {
  readonly read: number;
  readonly imported: number;
  readonly thereAlready: number;
  readonly leftOut: number;
  readonly failed: number;
}
