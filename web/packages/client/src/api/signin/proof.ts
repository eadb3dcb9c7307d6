import { toWire } from "../../http/json.js";
import type { Proof, ProviderProof } from "./types.js";

/** Returns the request fields for reauthentication. The password is empty for another proof. */
export function proofBody(proof: Proof | ProviderProof): object {
  return typeof proof === "string" ? { password: proof } : { password: "", ...toWire(proof) };
}
