import { register } from "node:module";

register("./imports.js", import.meta.url);
