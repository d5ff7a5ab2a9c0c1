# shellcheck shell=bash
source kind/application.sh

# The cluster has its own kubeconfig file, so that no script can use or change your current context.
export KUBECONFIG="$PWD/.kubeconfig"

kube() {
  kubectl --context "kind-$CLUSTER" --namespace "$NAMESPACE" "$@"
}

fail() {
  echo "$1" >&2
  exit 1
}

# has TYPE[/NAME]: succeeds if the application has such an object. An unfinished project lacks some.
has() {
  local names
  names=$(kube get "$1" --ignore-not-found --output name) || exit 1
  [ -n "$names" ]
}

# declares KIND: succeeds if your manifests have an object of that kind.
declares() {
  local manifests
  manifests=$(kube kustomize .) || exit 1
  grep -q "^kind: $1$" <<< "$manifests"
}

# build TAG ARGUMENT...: builds an image, and copies it to the nodes.
build() {
  docker build --tag "$@"
  kind load docker-image --name "$CLUSTER" "$1"
}

# retry DESCRIPTION COMMAND...: repeats a command until it succeeds, for up to three minutes.
retry() {
  local description=$1
  local deadline=$((SECONDS + 180))
  shift
  until "$@"; do
    if [ "$SECONDS" -gt "$deadline" ]; then
      fail "$description: failed. See \"If something fails\" in README.md."
    fi
    sleep 2
  done
  echo "$description: ok"
}

# request NAMESPACE TARGET PORT ARGUMENT...: runs curl through a port forwarding of its own, which may break at any time.
request() {
  local log forwarder address
  local status=1
  log=$(mktemp)
  kubectl --context "kind-$CLUSTER" port-forward --namespace "$1" "$2" ":$3" > "$log" &
  forwarder=$!
  shift 3
  until address=$(grep -o -m 1 '127.0.0.1:[0-9]*' "$log") || ! kill -0 "$forwarder" 2> /dev/null; do
    sleep 0.2
  done
  # The certificate, if there is one, is self-signed.
  if [ -n "$address" ] && curl --silent --show-error --noproxy '*' --max-time 10 --insecure --connect-to "::$address" "$@"; then
    status=0
  fi
  kill "$forwarder" 2> /dev/null || true
  rm "$log"
  return "$status"
}

# visit PATH ARGUMENT...: requests a page as a visitor does, through the Gateway or the Ingress controller.
# From there on, network policies apply. A port forwarding to the application itself would bypass them.
visit() {
  local path=$1
  local proxy
  shift
  if declares Gateway; then
    proxy=$(kube get services --namespace envoy-gateway-system --selector gateway.envoyproxy.io/owning-gateway-name --output name)
    request envoy-gateway-system "$proxy" 443 "$@" "https://$HOST$path"
  elif ! declares Ingress; then
    request "$NAMESPACE" service/web 80 "$@" "http://$HOST$path"
  elif [ -n "$(kube get ingresses --output 'jsonpath={.items[*].spec.tls}')" ]; then
    request ingress-nginx service/traefik 443 "$@" "https://$HOST$path"
  else
    request ingress-nginx service/traefik 80 "$@" "http://$HOST$path"
  fi
}

# shows TEXT: succeeds if the front page has that text.
shows() {
  [[ $(visit / --fail) == *"$1"* ]]
}
