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
} from "../schemas.js";

/** The `KodamaApi` methods for incoming and outgoing webhooks. */
export abstract class WebhookMethods extends ApiBase {
  /** Returns the room's outgoing webhooks without their URLs. Available to every member. */
  integrations(roomId: string, options?: CallOptions): Promise<Integrations> {
    return this.http.get(`${roomPath(roomId)}/integrations`, options);
  }

  /** Returns the room's outgoing webhooks. Requires the room's owner or an admin. */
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

  /** Returns the events that could not be delivered to an outgoing webhook within a day. */
  failedDeliveries(
    roomId: string,
    listenerId: string,
    options?: CallOptions,
  ): Promise<readonly FailedDelivery[]> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return this.http.list(path, "untold", options);
  }

  /** Retries the failed deliveries of an outgoing webhook. */
  retryFailedDeliveries(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return this.http.post(path, undefined, options);
  }

  /** Returns the room's incoming webhooks. Requires the room's owner or an admin. */
  webhooks(roomId: string, options?: CallOptions): Promise<readonly IncomingWebhook[]> {
    const path = `${roomPath(roomId)}/webhooks`;
    return this.http.list(path, "webhooks", options);
  }

  /**
   * Creates a Slack-compatible incoming webhook. With `url`, its messages can have buttons, and the
   * server reports button presses to that URL.
   */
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
