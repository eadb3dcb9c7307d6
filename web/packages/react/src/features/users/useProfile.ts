import type { UserProfile } from "@kodama/client";
import { useChat } from "../../chat/context";
import { type Load, useLoad } from "../../requests/useLoad";

/** Loads the fields that the user cache lacks: the phone number, local time and managed fields. */
export function useProfile(userId: string): Load<UserProfile> {
  const { api } = useChat().client;
  return useLoad((signal) => api.userProfile(userId, { signal }), [api, userId]);
}
