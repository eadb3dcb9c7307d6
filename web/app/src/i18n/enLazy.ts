import { account } from "./more/account.en";
import { admin } from "./more/admin.en";
import { composer } from "./more/composer.en";
import { files } from "./more/files.en";
import { invitations } from "./more/invitations.en";
import { messages } from "./more/messages.en";
import { operations } from "./more/operations.en";
import { rooms } from "./more/rooms.en";
import { search } from "./more/search.en";

/** The English texts of lazily loaded components. */
export const enLazy = {
  ...account,
  ...admin,
  ...composer,
  ...files,
  ...invitations,
  ...messages,
  ...operations,
  ...rooms,
  ...search,
} as const;
