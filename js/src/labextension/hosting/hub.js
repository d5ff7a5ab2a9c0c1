import { PageConfig } from "@jupyterlab/coreutils";

export const isOnHub = () => Boolean(PageConfig.getOption("hubPrefix"));

/** The login of this server's owner, or "". An instructor who visits the server has another. */
export const hubLogin = () => PageConfig.getOption("hubServerUser") || PageConfig.getOption("hubUser");
