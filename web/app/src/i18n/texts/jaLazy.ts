import type { Translated } from "../dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {};
