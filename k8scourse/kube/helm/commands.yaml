# Helm's commands and flags, with their help. The definitions of flags use the syntax of kubectl's command table.
flags:
  all: [all/a:bool, Include the defaults of the chart.]
  all-namespaces: [all-namespaces/A:bool, List the releases of all namespaces.]
  atomic: [atomic:bool, The deprecated name of --rollback-on-failure.]
  create-namespace: [create-namespace:bool, Create the namespace if it does not exist.]
  debug: [debug:bool, "Also show values and manifests, even if they are not valid YAML."]
  deployed: [deployed:bool, Show deployed releases.]
  description: [description:string, The text that `helm history` shows for this revision.]
  dry-run: ["dry-run:string=none[unset]", Change nothing. The value is client or server.]
  failed: [failed:bool, Show failed releases.]
  force-conflicts: [force-conflicts:bool, "Overwrite fields that another client, such as kubectl, has changed."]
  generate-name: [generate-name/g:bool, Choose a name for the release.]
  hide-notes: [hide-notes:bool, Do not print the chart's notes.]
  history-max: [history-max:int=10, How many revisions to keep. 0 keeps all.]
  ignore-not-found: [ignore-not-found:bool, Succeed even if the release does not exist.]
  install: [install/i:bool, Install the release if it does not exist.]
  keep-history: [keep-history:bool, "Keep the revisions, so that the release can be rolled back."]
  kube-as-user: [kube-as-user:string, The user to impersonate.]
  kube-context: [kube-context:string, The kubeconfig context to use.]
  max: [max:int=256, How many revisions to show.]
  namespace: [namespace/n:string, The namespace of the release.]
  no-headers: [no-headers:bool, Do not print the column names.]
  no-hooks: [no-hooks:bool, Skip the chart's hooks.]
  output: [output/o:string=table, "table, json or yaml."]
  pending: [pending:bool, Show releases with an unfinished operation.]
  replace: [replace:bool, Reuse the name of a failed or uninstalled release.]
  reset-then-reuse-values: [reset-then-reuse-values:bool, Keep your previous values and use the new chart's defaults.]
  reset-values: [reset-values:bool, Forget your previous values.]
  reuse-values: [reuse-values:bool, "Keep all previous values, including the old chart's defaults."]
  revision: [revision:int=0, The revision to show instead of the latest.]
  rollback-on-failure: [rollback-on-failure:bool, "Wait, and undo the change if it fails."]
  server-side: ["server-side:string=auto[true]", "Use server-side apply. With false, use three-way patches as Helm 3 does."]
  set: [set:array, "Set values, as in --set image.tag=1.28,replicaCount=2."]
  set-file: [set-file:array, "Set a value to the content of a file, as in --set-file page=index.html."]
  set-string: [set-string:array, "Like --set, but numbers and booleans remain strings."]
  short: [short/q:bool, Print only the essential part.]
  show-only: [show-only/s:array, "Print only this template, as in templates/service.yaml."]
  skip-crds: [skip-crds:bool, Ignore the chart's crds directory.]
  skip-tests: [skip-tests:bool, Leave out the chart's tests.]
  take-ownership: [take-ownership:bool, Adopt objects that exist but do not belong to the release.]
  timeout: [timeout:duration=5m, How long to wait. The default is 5m.]
  uninstalled: [uninstalled:bool, Show releases that were uninstalled with --keep-history.]
  values: [values/f:slice, A YAML file with values. A later file overrides an earlier one.]
  version: [version:string, "The chart version, or a range such as ^1.0. The default is the latest."]
  versions: [versions/l:bool, Show every version of each chart.]
  wait: ["wait:string=hookOnly[watcher]", Wait until the objects are ready or deleted.]
global: debug kube-as-user kube-context namespace
# The flags that are not simulated, as NAME or NAME/SHORTHAND, by command. "" has those of all commands.
other flags:
  "": >-
    burst-limit color colour content-cache kube-apiserver kube-as-group kube-ca-file kube-insecure-skip-tls-verify
    kube-tls-server-name kube-token kubeconfig qps registry-config repository-cache repository-config
  repo add: >-
    allow-deprecated-repos ca-file cert-file force-update insecure-skip-tls-verify key-file pass-credentials password
    password-stdin timeout username
  repo list: no-headers
  repo update: timeout
  search repo: devel fail-on-no-result max-col-width regexp/r
  show chart: >-
    ca-file cert-file devel insecure-skip-tls-verify key-file keyring pass-credentials password plain-http repo username
    verify
  show values: >-
    ca-file cert-file devel insecure-skip-tls-verify jsonpath key-file keyring pass-credentials password plain-http repo
    username verify
  create: starter/p
  lint: kube-version quiet set-json set-literal skip-schema-validation strict with-subcharts
  template: >-
    api-versions/a ca-file cert-file create-namespace dependency-update description devel disable-openapi-validation
    enable-dns force-conflicts force-replace include-crds insecure-skip-tls-verify is-upgrade key-file keyring
    kube-version labels/l name-template output-dir pass-credentials password plain-http post-renderer post-renderer-args
    release-name replace repo rollback-on-failure server-side set-json set-literal skip-crds skip-schema-validation
    take-ownership timeout username validate verify wait wait-for-jobs atomic force hide-notes render-subchart-notes
  install: >-
    ca-file cert-file dependency-update devel disable-openapi-validation enable-dns force force-replace hide-secret
    insecure-skip-tls-verify key-file keyring labels/l name-template pass-credentials password plain-http post-renderer
    post-renderer-args render-subchart-notes repo set-json set-literal skip-schema-validation username verify
    wait-for-jobs
  upgrade: >-
    ca-file cert-file cleanup-on-fail dependency-update devel disable-openapi-validation enable-dns force force-replace
    hide-secret insecure-skip-tls-verify key-file keyring labels/l pass-credentials password plain-http post-renderer
    post-renderer-args render-subchart-notes repo set-json set-literal skip-schema-validation username verify
    wait-for-jobs
  rollback: cleanup-on-fail force force-replace wait-for-jobs
  list: date/d filter/f max/m offset reverse/r selector/l superseded time-format uninstalling
  uninstall: cascade description
  version: template
other commands:
  [completion, dependency, env, get all, get hooks, get metadata, package, plugin, pull, push, registry, repo index,
   search hub, show all, show crds, show readme, test, verify]
aliases: {del: uninstall, delete: uninstall, un: uninstall, ls: list, hist: history, inspect: show, dep: dependency,
          fetch: pull, repo ls: repo list, repo rm: repo remove, repo up: repo update}
groups:
  "": Helm installs charts, which are packages of manifest templates, and keeps a history of each release.
  get: Show details of a release.
  repo: Manage chart repositories.
  search: Search for charts.
  show: Show details of a chart.
commands:
  repo add:
    summary: Give a chart repository a local name.
    usage: "[NAME] [URL]"
    arguments: [2, 2]
    example: helm repo add course https://charts.k8scourse.example
  repo list: {summary: List the repositories that you have added., flags: output, example: helm repo list}
  repo update:
    summary: Download the latest index of each repository.
    usage: "[REPO1 [REPO2 ...]]"
    arguments: [0, null]
    example: helm repo update
  search repo:
    summary: List the charts in your repositories whose name or description has a keyword.
    usage: "[keyword]"
    arguments: [0, null]
    flags: output version versions
    example: helm search repo website --versions
  show chart:
    summary: Print a chart's name, version and description.
    usage: "[CHART]"
    arguments: [1, 1]
    flags: version
    example: helm show chart course/website
  show values:
    summary: Print a chart's default values.
    usage: "[CHART]"
    arguments: [1, 1]
    flags: version
    example: helm show values course/website
  create: {summary: Create a directory with a new chart., usage: NAME, arguments: [1, 1], example: helm create shop}
  lint:
    summary: Check a chart for errors.
    usage: PATH
    arguments: [0, null]
    flags: set set-file set-string values
    example: helm lint ./shop
  template:
    summary: Print the manifests of a chart without contacting the cluster.
    usage: "[NAME] [CHART]"
    arguments: [1, null]
    flags: dry-run generate-name no-hooks set set-file set-string show-only skip-tests values version
    example: helm template shop ./shop --set replicaCount=3
  install:
    summary: Install a chart as a new release.
    usage: "[NAME] [CHART]"
    arguments: [1, null]
    flags: >-
      atomic create-namespace description dry-run force-conflicts generate-name hide-notes no-hooks output replace
      rollback-on-failure server-side set set-file set-string skip-crds take-ownership timeout values version wait
    example: helm install site course/website --version 1.0.0 --wait
  upgrade:
    summary: Create a new revision of a release, with another chart version or other values.
    usage: "[RELEASE] [CHART]"
    arguments: [2, 2]
    flags: >-
      atomic create-namespace description dry-run force-conflicts hide-notes history-max install no-hooks output
      reset-then-reuse-values reset-values reuse-values rollback-on-failure server-side set set-file set-string
      skip-crds take-ownership timeout values version wait
    example: helm upgrade site course/website --set replicaCount=2 --rollback-on-failure
  rollback:
    summary: Create a new revision from an earlier one. The default is the previous revision.
    usage: <RELEASE> [REVISION]
    arguments: [1, null]
    flags: dry-run force-conflicts history-max no-hooks server-side timeout wait
    example: helm rollback site 1
  list:
    summary: List the releases in a namespace.
    flags: all-namespaces deployed failed no-headers output pending short uninstalled
    example: helm list --all-namespaces
  history:
    summary: List the revisions of a release.
    usage: RELEASE_NAME
    arguments: [1, 1]
    flags: max output
    example: helm history site
  status:
    summary: Show the state of a release and its objects.
    usage: RELEASE_NAME
    arguments: [1, 1]
    flags: output revision
    example: helm status site
  get values:
    summary: Print the values that you gave to a release.
    usage: RELEASE_NAME
    arguments: [1, 1]
    flags: all output revision
    example: helm get values site --revision 2
  get manifest:
    summary: Print the manifests that Helm applied.
    usage: RELEASE_NAME
    arguments: [1, 1]
    flags: revision
    example: helm get manifest site
  get notes:
    summary: Print the notes of a release.
    usage: RELEASE_NAME
    arguments: [1, 1]
    flags: revision
    example: helm get notes site
  uninstall:
    summary: Delete a release with its objects and its history.
    usage: RELEASE_NAME [...]
    arguments: [1, null]
    flags: dry-run ignore-not-found keep-history no-hooks timeout wait
    example: helm uninstall site
  repo remove:
    summary: Forget a repository.
    usage: "[REPO1 [REPO2 ...]]"
    arguments: [1, null]
    example: helm repo remove course
  version: {summary: Print the version of Helm that is simulated., flags: short, example: helm version --short}
