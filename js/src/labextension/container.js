// A module federation container, the format in which JupyterLab loads prebuilt extensions.
// build.mjs defines SHARED (the packages that JupyterLab provides) and defineExtension (index.js as CommonJS).
/** @type {SharedScope} */
let sharedScope;

/**
 * Returns a package of the application. The extension also calls this, for those that only JupyterLite has.
 * @template {string} Name
 * @param {Name} name
 */
async function loadShared(name) {
  const versions = Object.values(sharedScope[name]);
  const factory = await (versions.find((version) => version.loaded) ?? versions[0]).get();
  return /** @type {SharedPackages[Name]} */ (factory());
}

(globalThis._JUPYTERLAB ??= {}).k8scourse = {
  init(scope) {
    sharedScope = scope;
  },
  async get() {
    const packages = await Promise.all(SHARED.map(loadShared));
    /** @type {{exports?: unknown}} */
    const module = {};
    defineExtension((name) => packages[SHARED.indexOf(name)], module);
    return () => module.exports;
  },
};
