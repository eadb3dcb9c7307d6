import type { UserProfile } from "@kodama/client";
import { type Load, useLoad } from "@kodama/ui/requests";
import { useChat } from "../../chat/context";

/** Loads the fields that the user cache lacks: the phone number, local time and managed fields. */
export function useProfile(userId: string): Load<UserProfile> {
  const { api } = useChat().client;
  return useLoad((signal) => api.userProfile(userId, { signal }), [api, userId]);
}
