// What build.mjs defines for container.js.
declare const SHARED: string[];
declare function defineExtension(require: (name: string) => unknown, module: { exports?: unknown }): void;
declare module "*.css";
