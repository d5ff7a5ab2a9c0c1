import { registerHooks } from "node:module";
import { resolve } from "./imports.js";

registerHooks({ resolve });
