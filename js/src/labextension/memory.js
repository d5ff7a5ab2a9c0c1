// Small conveniences that outlive a page reload. The learner's work is never kept here.
import { PageConfig } from "@jupyterlab/coreutils";
import { browserStorage } from "../workbench/storage.js";

export const { get: recall, set: remember } = browserStorage(PageConfig.getBaseUrl());
