/** Node.js module hooks that supply what the bundler and JupyterLab supply on a page. */

const STAND_IN = new URL("labextension/support/jupyterlab.js", import.meta.url).href;

export function resolve(specifier, context, nextResolve) {
  if (specifier.endsWith(".css")) return { url: "data:text/javascript,export default ''", shortCircuit: true };
  if (/^@jupyterlab\/(?!coreutils)/.test(specifier)) return { url: STAND_IN, shortCircuit: true };
  const isFromJupyterLab = /^@(jupyterlab|lumino)\//.test(specifier);
  return nextResolve(specifier, isFromJupyterLab ? { ...context, parentURL: import.meta.url } : context);
}
