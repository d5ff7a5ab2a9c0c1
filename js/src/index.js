// One bundle for all widgets. The loader picks the export that the model's `_renderer` names.
import "./styles/frame.css";
import "./styles/explorer.css";

import { renderExperiment } from "./experiment/experiment.js";
import { renderExplorer } from "./explorer.js";
import { withFigures } from "./figures.js";
import { renderView } from "./view.js";

export const experiment = withFigures(renderExperiment);
export const explorer = withFigures(renderExplorer);
export const view = withFigures(renderView);
export { host } from "./host.js";
export { renderPicture as picture } from "./picture/index.js";
export { renderFileCard as fileCard } from "./workbench/file-card.js";
export { renderWorkbench as workbench } from "./workbench/workbench.js";
