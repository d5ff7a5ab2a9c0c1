/** Node.js module hooks that supply what the bundler and JupyterLab supply on a page. */

export function resolve(specifier, context, nextResolve) {
  if (specifier.endsWith(".css")) return { url: "data:text/javascript,export default ''", shortCircuit: true };
  const isFromJupyterLab = /^@(jupyterlab|lumino)\//.test(specifier);
  return nextResolve(specifier, isFromJupyterLab ? { ...context, parentURL: import.meta.url } : context);
}
