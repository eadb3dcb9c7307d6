import { texts as access } from "../features/admin/texts/enAccess";
import { texts as accounts } from "../features/admin/texts/enAccounts";
import { texts as admin } from "../features/admin/texts/enAdmin";
import { texts as calls } from "../features/admin/texts/enCalls";
import { texts as config } from "../features/admin/texts/enConfig";
import { texts as directory } from "../features/admin/texts/enDirectory";
import { texts as permissions } from "../features/admin/texts/enPermissions";
import { texts as sections } from "../features/admin/texts/enSections";
import { texts as signIn } from "../features/admin/texts/enSignIn";
import { texts as uploads } from "../features/admin/texts/enUploads";
import { texts as usage } from "../features/admin/texts/enUsage";
import { texts as users } from "../features/admin/texts/enUsers";
import { texts as compliance } from "../features/compliance/texts/enAdmin";
import { texts as importexport } from "../features/importexport/texts/enAdmin";
import { texts as integrations } from "../features/integrations/texts/enAdmin";

/** The English texts that only the administration pages use. */
export const enAdmin = {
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
