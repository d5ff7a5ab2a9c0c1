"""The live picture: a cluster's history becomes scenes with captions, which the browser plays.

The history records who wrote each revision, and why. `events.py` says what the writes that are worth a caption did, and
`wording.py` adds their reasons. A new open reason and a refusal get a caption of their own. `story.py` groups them into
steps, `scene_builder.py` turns each state into the plain data of `scene.py`, and `drawing.py` renders that as HTML and
text. `js/src/picture/` moves the objects from one scene to the next by their UID. `cluster/visitors.py` counts requests
whenever virtual time advances, so the counts are the same with the picture closed and after a replay.

Each chapter's picture has a subclass of `SceneBuilder`. What the history does not hold, such as a build or Raft's
messages, enters through `SceneBuilder.observe`, which yields one caption for each step. A picture of a mechanism
consists of the boxes in `diagram.py`. They stand in a fixed grid, or, if their number depends on the cluster, at places
that the builder computes (`placed.py`). Such a builder folds what does not fit, so it never scrolls. Scenes of cards
are laid out by the browser, in the most generous of the `ARRANGEMENTS` in `scene-view.js` that fits.
`tests/browser/test_picture_fit.py` draws every frame of the core path at the size that the picture has on a 1366x768
screen.

A frame is true at its own `Moment`. State that no object holds is recorded in a `StateLog` when it changes: what runs
in the control plane, the files on disks, and the names of images. A scene builder reads the value at
`SceneBuilder.moment`, and `SceneBuilder.recorded_captions` tells the changes among the writes.

No scene builder knows whether the learner is to find a cause. Each scene and caption passes through `disclosure.py`
before it is drawn, and in a diagnosis only names, states and the settings that the learner has written or printed get
through, until the task is solved. A caption that is itself a cause has `is_finding`. Where the layout would explain a
failure, as in Roles and Connections, the scene offers a second one, `from_outside`, with only the roles and policies
that the learner knows.

A frame is one cluster at one time: its scene, its visitors' page, its clock and the goals that hold in it. The checker
runs ahead on forks, so the card ticks a goal only if the checker has passed it and the frame on the screen has its
mark. A test and a step back keep the marks of the present.

- `course/help/present_goals.py`: Whether a goal holds in the learner's own cluster, and how long that will take.
- `widgets/task_story.py`: When the cluster fast-forwards, which tests play, and when the task is shown as solved.
- `widgets/task_pane.py`: The words on the card, including the score for each number of ticks.
- `widgets/live_picture.py`: The frames of the story, of a test and of the present.
- `js/src/picture/playback.js`: Which frame is on the screen.
- `js/src/workbench/moment.js`: The ticks and the clock for that frame.

A preview takes the same path with a fork in place of the cluster. `analysis/manifests/dry_run.py` applies the text,
`errors.py` beside it words a rejection for the editor, captions and Check alike, and `widgets/drafts.py` keeps the
result for the pictures.
"""
