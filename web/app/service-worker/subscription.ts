import { loadPushDevice } from "../src/browser/workerStorage";
import { subscribeDevice } from "../src/features/notifications/subscription";
import { worker } from "./scope";
import { withSession } from "./session";

/** Replaces a subscription that the push service has ended, unless the user has turned push off. */
export async function renewSubscription(): Promise<void> {
  const device = await loadPushDevice();
  if (device) {
    await withSession(device.userId, (api) =>
      subscribeDevice(api, worker.registration.pushManager, device),
    );
  }
}
