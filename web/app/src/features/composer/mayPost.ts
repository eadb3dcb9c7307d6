import type { Room } from "@kodama/client";

/** Whether the user may post in the room itself. All members may reply in threads. */
export function mayPost({ postsFrom, role }: Room): boolean {
  return postsFrom !== "admins" || role !== "member";
}
