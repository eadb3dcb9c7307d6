import type { LazyTexts } from "./dictionary";
import { account } from "./more/account.ja";
import { admin } from "./more/admin.ja";
import { composer } from "./more/composer.ja";
import { files } from "./more/files.ja";
import { invitations } from "./more/invitations.ja";
import { messages } from "./more/messages.ja";
import { operations } from "./more/operations.ja";
import { rooms } from "./more/rooms.ja";
import { search } from "./more/search.ja";

/** The Japanese texts of lazily loaded components. */
export const jaLazy: LazyTexts = {
  ...account,
  ...admin,
  ...composer,
  ...files,
  ...invitations,
  ...messages,
  ...operations,
  ...rooms,
  ...search,
};
