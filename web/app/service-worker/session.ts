import { KodamaApi, Session, UnauthenticatedError } from "@kodama/client";
import { BASE, worker } from "./scope";

/**
 * Runs a task with the session of the app's pages. `Session` refreshes tokens under the same lock
 * as the pages, so no refresh token is used twice.
 *
 * @param expectedUserId requests fail unless this user is signed in; undefined accepts any user
 */
export async function withSession(
  expectedUserId: string | undefined,
  task: (api: KodamaApi, userId: string) => Promise<void>,
): Promise<void> {
  const baseUrl = worker.location.origin + BASE;
  const session = new Session({ baseUrl });
  try {
    const userId = expectedUserId ?? (await session.restore())?.userId;
    if (userId === undefined) {
      throw new UnauthenticatedError("not signed in");
    }
    const accessToken = async (rejected?: string) => {
      const token = await session.accessToken(rejected);
      if (session.user?.userId !== userId) {
        throw new UnauthenticatedError("another user is signed in");
      }
      return token;
    };
    await task(new KodamaApi({ baseUrl, tokens: { accessToken } }), userId);
  } finally {
    session.close();
  }
}
