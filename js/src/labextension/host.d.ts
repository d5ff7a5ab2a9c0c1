// What build.mjs defines for container.js.
declare const SHARED: string[];
declare function defineExtension(require: (name: string) => unknown, module: { exports?: unknown }): void;
declare module "*.css" {
  const text: string;
  export default text;
}

// What JupyterLab and JupyterLite provide for container.js.
declare var _JUPYTERLAB: Record<string, { init(scope: SharedScope): void; get(): Promise<unknown> }> | undefined;
type SharedScope = Record<string, Record<string, { loaded?: boolean; get(): Promise<() => unknown> }>>;
interface SharedPackages extends Record<string, unknown> {
  "@jupyterlab/launcher": typeof import("@jupyterlab/launcher");
  "@jupyterlite/apputils": { IServiceWorkerManager: import("@lumino/coreutils").Token<{ ready: Promise<void> }> };
  "@jupyterlite/services": {
    DriveContentsProcessor: { prototype: { processDriveRequest(request: unknown): Promise<unknown> } };
  };
}
