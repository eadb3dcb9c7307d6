import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { RoomAddress, RoomAddressList, RoomAddressRequest } from "../schemas.js";

/** The `KodamaApi` methods for a room's email addresses. They require a room admin. */
export abstract class MailboxMethods extends ApiBase {
  listRoomAddresses(roomId: string, options?: CallOptions): Promise<RoomAddressList> {
    return this.http.get(addressesPath(roomId), options);
  }

  /** Creates a secret address, and the incoming webhook that posts its email. */
  addRoomAddress(
    roomId: string,
    address: RoomAddressRequest,
    options?: CallOptions,
  ): Promise<RoomAddress> {
    return this.http.post(addressesPath(roomId), toWire(address), options);
  }

  removeRoomAddress(roomId: string, addressId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`${addressesPath(roomId)}/${encodeURIComponent(addressId)}`, options);
  }
}

function addressesPath(roomId: string): string {
  return `${roomPath(roomId)}/email-addresses`;
}
