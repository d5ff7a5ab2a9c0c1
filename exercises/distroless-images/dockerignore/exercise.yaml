title: Read a .dockerignore file
kind: predict
terminal: false
minutes: 10
objectives:
- Predict which files a build can copy.
variables:
  modules:
  - {file: node_modules/a.js, right: excluded, wrong: included}
  - {file: web/node_modules/b.js, right: included, wrong: excluded}
  keys:
  - {file: web/certs/tls.key, right: excluded, wrong: included}
  - {file: tls.key, right: excluded, wrong: included}
  - {file: web/certs/tls.crt, right: included, wrong: excluded}
  docs:
  - {file: docs/README.md, right: included, wrong: excluded}
  - {file: docs/plan.md, right: excluded, wrong: included}
  logs:
  - {file: today.log, right: excluded, wrong: included}
  - {file: web/today.log, right: included, wrong: excluded}
task: |
  A Dockerfile contains `COPY . /`. Its build context has this `.dockerignore` file:

  ```text
  node_modules
  **/*.key
  docs
  !docs/README.md
  *.log
  ```

  Each question names a file in the build context.
cluster:
  nodes: 0
  files:
    node_modules/a.js: '1'
    web/node_modules/b.js: '1'
    web/certs/tls.key: '1'
    tls.key: '1'
    web/certs/tls.crt: '1'
    docs/README.md: '1'
    docs/plan.md: '1'
    today.log: '1'
    web/today.log: '1'
    .dockerignore: |
      node_modules
      **/*.key
      docs
      !docs/README.md
      *.log
  start_delays: false
setup:
- build:
    dockerfile: |
      FROM scratch
      COPY . /
parts:
- type: choice
wait: 0s
goals:
- id: directory
  points: 2
  question: Is `$(modules.file)` in the image?
  explanation: A pattern starts at the top of the build context, so `node_modules` matches only that directory.
  feedback: In which directory does a pattern start?
  options:
    included:
      text: It is included.
      expect:
      - image_file: {file: /$(modules.file), exists: true}
    excluded:
      text: It is excluded.
      expect:
      - image_file: {file: /$(modules.file), exists: false}
  hints: &hints
  - Every pattern starts at the top of the build context.
  - "`*` does not match a slash, but `**/` matches any number of directories."
  - The last matching line decides.
- id: double-asterisk
  points: 2
  question: Is `$(keys.file)` in the image?
  explanation: '`**/` matches any number of directories, including none. The rest of the pattern must match too.'
  feedback: What does `**/` match, and does the file name match the rest?
  options:
    included:
      text: It is included.
      expect:
      - image_file: {file: /$(keys.file), exists: true}
    excluded:
      text: It is excluded.
      expect:
      - image_file: {file: /$(keys.file), exists: false}
  hints: *hints
- id: exception
  points: 2
  question: Is `$(docs.file)` in the image?
  explanation: The last matching line decides, and `!` includes a file again.
  feedback: Which is the last line that matches this file?
  options:
    included:
      text: It is included.
      expect:
      - image_file: {file: /$(docs.file), exists: true}
    excluded:
      text: It is excluded.
      expect:
      - image_file: {file: /$(docs.file), exists: false}
  hints: *hints
- id: single-asterisk
  points: 2
  question: Is `$(logs.file)` in the image?
  explanation: A single `*` does not match a slash.
  feedback: Can `*` match a slash?
  options:
    included:
      text: It is included.
      expect:
      - image_file: {file: /$(logs.file), exists: true}
    excluded:
      text: It is excluded.
      expect:
      - image_file: {file: /$(logs.file), exists: false}
  hints: *hints

solution: |
  directory: $(modules.right)
  double-asterisk: $(keys.right)
  exception: $(docs.right)
  single-asterisk: $(logs.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    directory: $(modules.wrong)
    double-asterisk: $(keys.right)
    exception: $(docs.right)
    single-asterisk: $(logs.right)
  fails: directory
  misconception: A pattern without a slash matches at any depth, as in .gitignore.
- answer: |
    directory: $(modules.right)
    double-asterisk: $(keys.wrong)
    exception: $(docs.right)
    single-asterisk: $(logs.right)
  fails: double-asterisk
  misconception: A double asterisk matches exactly one directory, or every file.
- answer: |
    directory: $(modules.right)
    double-asterisk: $(keys.right)
    exception: $(docs.wrong)
    single-asterisk: $(logs.right)
  fails: exception
  misconception: An exception has no effect, or applies to the whole directory.
- answer: |
    directory: $(modules.right)
    double-asterisk: $(keys.right)
    exception: $(docs.right)
    single-asterisk: $(logs.wrong)
  fails: single-asterisk
  misconception: A single asterisk matches across directories.
