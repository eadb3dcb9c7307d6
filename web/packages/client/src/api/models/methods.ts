import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { ModelAccess, RoomModel } from "../schemas.js";

/** The `KodamaApi` methods for the models that translate, summarize and transcribe. */
export abstract class ModelMethods extends ApiBase {
  /** Returns the hosts of the models that the caller may use. */
  getModel(options?: CallOptions): Promise<ModelAccess> {
    return this.http.get("/model", options);
  }

  /** Returns whether a room's content may be sent to a model. */
  getRoomModel(roomId: string, options?: CallOptions): Promise<RoomModel> {
    return this.http.get(`${roomPath(roomId)}/model`, options);
  }

  /** Allows or forbids the models in a room. For room admins, and the backend of a managed room. */
  setRoomModel(roomId: string, setting: RoomModel, options?: CallOptions): Promise<RoomModel> {
    return this.http.put(`${roomPath(roomId)}/model`, { allowed: setting.allowed }, options);
  }
}
