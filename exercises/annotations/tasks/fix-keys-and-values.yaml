title: Get a release note accepted
variables:
  version: ["2.10", "3.20", "1.30"]
task: >-
  The pipeline generated this file, and the API server rejects it. The shop's keys should all have the prefix `example.com`.
files:
  release.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: release
      annotations:
        example.com/version: $(version)
        example.com/country: NO
        example.com/release/notes: Faster uploads
goals:
- goal: The ConfigMap `release` records the version `$(version)` and the country code `NO`, for Norway.
  feedback: Apply the file, and read one error at a time.
  expect:
  - field: {kind: ConfigMap, name: release, path: "metadata.annotations['example.com/version']", equals: "$(version)"}
  - field: {kind: ConfigMap, name: release, path: "metadata.annotations['example.com/country']", equals: "NO"}
  hints:
  - YAML reads one value as a number and another as a Boolean.
  - Put both values in quotes. The API server also rejects a key with more than one slash.
- goal: The text `Faster uploads` is stored under a valid key with the shop's prefix.
  after: [1]
  do:
  - shell: kubectl get configmap release -o yaml | grep '^    example.com/'
  expect:
  - output: {contains: Faster uploads}
  hints:
  - A key has at most one slash.
  - Use a key such as `example.com/release-notes`.
solution: |
  sed -i 's/$(version)/"$(version)"/; s/NO/"NO"/; s/release\/notes/release-notes/' release.yaml
  kubectl apply -f release.yaml
walkthrough:
- symptom: An annotation must be a string. YAML reads `$(version)` as a number, and `NO` as a Boolean.
  run: kubectl apply -f release.yaml
  shows: cannot unmarshal
- fix: Put both in quotes.
  edit: release.yaml
  replace:
    $(version): '"$(version)"'
    "NO": '"NO"'
- diagnose: The next error is about a key. It may have only one slash, after the prefix.
  minutes: 0
  run: kubectl apply -f release.yaml
  shows: Invalid value
- fix: Replace the second slash.
  edit: release.yaml
  replace:
    release/notes: release-notes
  run: kubectl apply -f release.yaml
- verify: All three are stored.
  run: kubectl describe configmap release
  shows: example.com/
