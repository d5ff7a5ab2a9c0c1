# shellcheck shell=bash
# The cluster has its own kubeconfig file, so that no script can use or change your current context.
export CLUSTER=photo-shop
export KUBECONFIG="$PWD/.kubeconfig"

kube() {
  kubectl --context "kind-$CLUSTER" "$@"
}

# forward NAMESPACE TARGET PORT: sets FORWARDED to a local address that leads there until the script ends.
forward() {
  local log
  log=$(mktemp)
  kubectl --context "kind-$CLUSTER" port-forward --namespace "$1" "$2" ":$3" > "$log" &
  trap 'jobs -p | xargs kill 2> /dev/null || true' EXIT
  retry "Connecting to $2" grep -q 127.0.0.1 "$log"
  FORWARDED=$(grep -o -m 1 '127.0.0.1:[0-9]*' "$log")
  export FORWARDED
  rm "$log"
}

# retry DESCRIPTION COMMAND...: repeats a command until it succeeds, for up to three minutes.
retry() {
  local description=$1
  local deadline=$((SECONDS + 180))
  shift
  until "$@"; do
    if [ "$SECONDS" -gt "$deadline" ]; then
      echo "$description: failed. See \"If something fails\" in README.md." >&2
      exit 1
    fi
    sleep 2
  done
  echo "$description: ok"
}

# has TYPE/NAME: succeeds if the shop has that object. An unfinished project lacks some.
has() {
  local name
  name=$(kube get --namespace shop "$1" --ignore-not-found --output name) || exit 1
  [ -n "$name" ]
}
