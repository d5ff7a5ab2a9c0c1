/**
 * Returns the finale's task as far as its picture has played. The rest of the result would give away the end.
 * @param {Record<string, any>} task
 * @param {Map<string, string>} results "passed" or "failed" for each incident that is over
 */
export function duringPlay(task, results) {
  const goals = task.goals
    .filter((goal) => goal.incident)
    .map((goal) => ({ ...goal, verdict: results.get(goal.incident) ?? "open", feedback: [], diagnosis: null }));
  const passed = goals.filter((goal) => goal.verdict === "passed").length;
  return { ...task, goals, solved: false, problems: [], summary: `${passed} of ${goals.length} goals` };
}
