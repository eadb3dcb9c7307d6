import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type {
  CreatedIncomingWebhook,
  CreatedOutgoingWebhook,
  FailedDelivery,
  IncomingWebhook,
  Integrations,
  OutgoingWebhook,
} from "./types.js";

/** The `KodamaApi` methods for incoming and outgoing webhooks. */
export abstract class WebhookMethods extends ApiBase {
  /** The room's outgoing webhooks without their URLs; for every member. */
  integrations(roomId: string, options?: CallOptions): Promise<Integrations> {
    return this.http.get(`${roomPath(roomId)}/integrations`, options);
  }

  /** Programs that hear what is said in a room; for its owner and admins. */
  outgoingWebhooks(roomId: string, options?: CallOptions): Promise<readonly OutgoingWebhook[]> {
    const path = `${roomPath(roomId)}/listeners`;
    return this.http.list(path, "listeners", options);
  }

  addOutgoingWebhook(
    roomId: string,
    url: string,
    options?: CallOptions,
  ): Promise<CreatedOutgoingWebhook> {
    return this.http.post(`${roomPath(roomId)}/listeners`, { url }, options);
  }

  /** Takes over an outgoing webhook. A paused one resumes, and receives the messages it missed. */
  confirmOutgoingWebhook(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/confirm`;
    return this.http.post(path, undefined, options);
  }

  removeOutgoingWebhook(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}`;
    return this.http.delete(path, options);
  }

  /** What a program did not hear within a day. */
  failedDeliveries(
    roomId: string,
    listenerId: string,
    options?: CallOptions,
  ): Promise<readonly FailedDelivery[]> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return this.http.list(path, "untold", options);
  }

  /** Tells a program once more what it did not hear within a day. */
  retryFailedDeliveries(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return this.http.post(path, undefined, options);
  }

  /** Addresses at which programs write into a room; for its owner and admins. */
  webhooks(roomId: string, options?: CallOptions): Promise<readonly IncomingWebhook[]> {
    const path = `${roomPath(roomId)}/webhooks`;
    return this.http.list(path, "webhooks", options);
  }

  /** Whatever writes to Slack can write to its address. With a `url`, which is called for them, it may give buttons. */
  makeWebhook(
    roomId: string,
    name: string,
    options: CallOptions & { readonly url?: string | undefined } = {},
  ): Promise<CreatedIncomingWebhook> {
    const { url } = options;
    return this.http.post(`${roomPath(roomId)}/webhooks`, { name, url }, options);
  }

  endWebhook(roomId: string, webhookId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/webhooks/${encodeURIComponent(webhookId)}`;
    return this.http.delete(path, options);
  }

  /** @deprecated Use {@link outgoingWebhooks}. */
  listeners(
    ...args: Parameters<WebhookMethods["outgoingWebhooks"]>
  ): Promise<readonly OutgoingWebhook[]> {
    return this.outgoingWebhooks(...args);
  }

  /** @deprecated Use {@link addOutgoingWebhook}. */
  addListener(
    ...args: Parameters<WebhookMethods["addOutgoingWebhook"]>
  ): Promise<CreatedOutgoingWebhook> {
    return this.addOutgoingWebhook(...args);
  }

  /** @deprecated Use {@link confirmOutgoingWebhook}. */
  confirmListener(...args: Parameters<WebhookMethods["confirmOutgoingWebhook"]>): Promise<void> {
    return this.confirmOutgoingWebhook(...args);
  }

  /** @deprecated Use {@link removeOutgoingWebhook}. */
  removeListener(...args: Parameters<WebhookMethods["removeOutgoingWebhook"]>): Promise<void> {
    return this.removeOutgoingWebhook(...args);
  }

  /** @deprecated Use {@link failedDeliveries}. */
  untold(
    ...args: Parameters<WebhookMethods["failedDeliveries"]>
  ): Promise<readonly FailedDelivery[]> {
    return this.failedDeliveries(...args);
  }

  /** @deprecated Use {@link retryFailedDeliveries}. */
  tellAgain(...args: Parameters<WebhookMethods["retryFailedDeliveries"]>): Promise<void> {
    return this.retryFailedDeliveries(...args);
  }
}
