import type { KodamaApi } from "@kodama/client";
import { isLoopback } from "../../invitations/loopback";

export const STEPS = ["address", "invite", "import", "email", "backups"] as const;
export type Step = (typeof STEPS)[number];

/** A team can work without these. The server also cannot see the backups of every other tool. */
export const OPTIONAL_STEPS: readonly Step[] = ["import", "email", "backups"];

export interface Progress {
  readonly done: Readonly<Record<Step, boolean>>;
  readonly isDemo: boolean;
}

/** Derives each step from the server's state, so it also counts what the command line has done. */
export async function loadProgress(api: KodamaApi, signal: AbortSignal): Promise<Progress> {
  const [server, { publicUrl }, { users }, imports, { processes }] = await Promise.all([
    api.server({ signal }),
    api.admin.config.get({ signal }),
    api.admin.people({ limit: 2 }, { signal }),
    api.admin.audit({ action: "import_started", limit: 1 }, { signal }),
    api.admin.metrics(new Date().toISOString(), { signal }),
  ]);
  return {
    done: {
      // Without a public URL, links use the address of this page.
      address: !isLoopback(publicUrl ?? location.href),
      invite: users.length > 1,
      import: imports.entries.length > 0,
      email: server.email === true,
      backups: processes.some(({ backupAt }) => backupAt),
    },
    isDemo: server.demo !== undefined,
  };
}
