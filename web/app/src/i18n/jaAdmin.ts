import { texts as access } from "../features/admin/texts/jaAccess";
import { texts as accounts } from "../features/admin/texts/jaAccounts";
import { texts as admin } from "../features/admin/texts/jaAdmin";
import { texts as calls } from "../features/admin/texts/jaCalls";
import { texts as config } from "../features/admin/texts/jaConfig";
import { texts as directory } from "../features/admin/texts/jaDirectory";
import { texts as permissions } from "../features/admin/texts/jaPermissions";
import { texts as sections } from "../features/admin/texts/jaSections";
import { texts as signIn } from "../features/admin/texts/jaSignIn";
import { texts as uploads } from "../features/admin/texts/jaUploads";
import { texts as usage } from "../features/admin/texts/jaUsage";
import { texts as users } from "../features/admin/texts/jaUsers";
import { texts as compliance } from "../features/compliance/texts/jaAdmin";
import { texts as importexport } from "../features/importexport/texts/jaAdmin";
import { texts as integrations } from "../features/integrations/texts/jaAdmin";

/** The Japanese texts that only the administration pages use. */
export const jaAdmin = {
  ...accounts,
  ...admin,
  ...calls,
  ...uploads,
  ...integrations,
  ...compliance,
  ...config,
  ...directory,
  ...importexport,
  ...permissions,
  ...usage,
  ...users,
  ...sections,
  ...signIn,
  ...access,
} as const;
