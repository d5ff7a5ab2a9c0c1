title: Configure the doors of the shop
type: exercise
minutes: 15
objectives:
- Write annotation values as the strings that a tool expects.
- Test an annotation by its effect, because a wrong key causes no error.
variables:
  host: [photos.example, aurora.example, gallery.example]
  build: ["2.10", "3.20", "1.40"]
  partner: [198.51.100.128/26, 198.51.100.64/26]
task: |
  Theo has written two Ingresses, and the API server rejects both. `old-address` is for the shop's former address, and `preview` shows the
  shop to a few people before a campaign. Get them accepted, and make sure that ingress-nginx does what they were written for.

  Use these keys, each with the prefix `nginx.ingress.kubernetes.io/`:

  | Key | Value |
  |---|---|
  | `permanent-redirect` | A URL |
  | `permanent-redirect-code` | The status of that redirect, 301 by default |
  | `allowlist-source-range` | Address ranges, separated by commas. The older name `whitelist-source-range` still works, but do not use it here |

  Change no existing object other than these two Ingresses.
stage: public
cluster: {nodes: 1}
panels: [Cluster+annotations, Metadata]
files:
  doors.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: old-address
      annotations:
        nginx.ingress.kubernetes.io/permanent-redirect: http://shop.example/
        nginx.ingress.kubernetes.io/permanent-redirect-code: 308
    spec:
      ingressClassName: nginx
      rules:
        - host: $(host)
          http:
            paths:
              - path: /
                pathType: Prefix
                backend: {service: {name: web, port: {number: 80}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: preview
      annotations:
        shop.example/build: $(build)
        nginx.ingress.kubernetes.io/allowlist-source-ranges:
          - 192.0.2.0/24
          - $(partner)
    spec:
      ingressClassName: nginx
      rules:
        - host: preview.example
          http:
            paths:
              - path: /
                pathType: Prefix
                backend: {service: {name: web, port: {number: 80}}}
opening: [kubectl apply -f doors.yaml]
rules:
  allow: [{kind: Ingress, name: old-address}, {kind: Ingress, name: preview}]
  limits:
  - {says: "Change no existing object other than these two Ingresses", rule: scope}
goals:
- id: redirect
  points: 3
  goal: "`http://$(host)` redirects to `http://shop.example/` with the status 308."
  feedback: An annotation is always a string, and YAML reads unquoted digits as a number.
  check: the_old_host_redirects
  hints: ['Write `"308"`, with the quotes.']
- id: allowlist
  points: 5
  goal: "`http://preview.example` admits exactly the office, `192.0.2.0/24`, where your terminal is, and the agency, `$(partner)`. Strangers get `403 Forbidden`."
  feedback: ingress-nginx silently ignores a key that it does not know, and an annotation cannot hold a list.
  test: Send the strangers
  do:
  - start_visitors: http://preview.example
  - run: 5s
  - show: "**Strangers** ask for the preview."
  expect: [{page: {status: 403}}]
  check: office_and_agency_are_admitted
  hints:
  - Write both ranges in one string, with a comma between them.
  - Compare the key with the table, letter by letter.
- id: build
  points: 2
  goal: The annotation `shop.example/build` of `preview` is exactly `$(build)`.
  feedback: YAML reads unquoted digits as a number, which has no trailing zero.
  check: the_build_is_exact
  hints: ['Write `"$(build)"`, with the quotes.']
takeaway: >-
  Both doors work. The API server found the values that were not strings, but it accepted the misspelled key, with which the preview was open
  to everyone. Only a request from outside could show that.
solution: |
  sed -i 's/: 308/: "308"/; s/build: .*/build: "$(build)"/' doors.yaml
  sed -i 's|source-ranges:|source-range: 192.0.2.0/24,$(partner)|; /^      - 19/d' doors.yaml
  kubectl apply -f doors.yaml
walkthrough:
- fix: Quote the two numbers.
  edit: doors.yaml
  replace: {": 308": ': "308"', "build: $(build)": 'build: "$(build)"'}
- fix: Write the ranges as one string, under the key that the controller knows.
  edit: doors.yaml
  replace: {"source-ranges:\n      - 192.0.2.0/24\n      - $(partner)": "source-range: 192.0.2.0/24,$(partner)"}
  run: kubectl apply -f doors.yaml
- verify: A request from inside the cluster is refused.
  run: kubectl exec deployment/web -- wget -qO- http://preview.example
  shows: "403"
alternatives:
- description: The order of the ranges does not matter.
  replace: ["192.0.2.0/24,$(partner)", "$(partner),192.0.2.0/24"]
- description: A space may follow the comma.
  replace: ["192.0.2.0/24,", "192.0.2.0/24, "]
wrong_answers:
- replace: ["|source-range: ", "|source-ranges: "]
  fails: allowlist
  misconception: An annotation that the API server accepts has an effect.
- replace: [",$(partner)", ""]
  fails: allowlist
  misconception: An annotation can have only one range.
- replace: ['build: "$(build)"', 'build: "v$(build)"']
  fails: build
  misconception: Adding a letter does not change a value for the tool that reads it.
equivalent_mutants:
- {mutation: "swap `sed *` and `sed *`", reason: The two edits are independent.}
- {mutation: "`sed *`: -i becomes -ix", reason: "sed also keeps a backup file, which is not applied."}
