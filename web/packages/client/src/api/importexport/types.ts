/** How far it is to bring what people wrote in another chat. */
export interface Import {
  readonly importId: string;
  readonly state: "running" | "done" | "failed";
  /** How far it is, or why it failed. */
  readonly told: string;
  /** Empty until it is done. */
  readonly report: {
    /** What was read is all the others together. */
    readonly counted?: Readonly<Record<string, ImportCounts>>;
    /** The first that were left out or failed, with their place and why. */
    readonly named?: readonly string[];
  };
}

/** How far it is to write all rooms. */
export interface Export {
  readonly exportId: string;
  readonly state: "running" | "done" | "failed";
  readonly rooms: number;
  /** 0 until somebody fetches it. */
  readonly allRooms: number;
  readonly messages: number;
  /** A path on the server, told when it is begun. */
  readonly url?: string;
}

export interface ImportCounts {
  readonly read: number;
  readonly imported: number;
  readonly thereAlready: number;
  readonly leftOut: number;
  readonly failed: number;
}
