#!/usr/bin/env bash
# Creates a kind cluster, and deploys the application. Run it again after you have changed or added a file.
set -euo pipefail
cd "$(dirname "$0")"
source kind/common.sh

NODE_IMAGE=kindest/node:v1.36.1@sha256:3489c7674813ba5d8b1a9977baea8a6e553784dab7b84759d1014dbd78f7ebd5
MIN_KIND_MINOR=32
MIN_MEMORY_GB=4
KEDA=https://github.com/kedacore/keda/releases/download/v2.21.0/keda-2.21.0.yaml
ENVOY_GATEWAY=https://github.com/envoyproxy/gateway/releases/download/v1.9.0/install.yaml

# install_addon NAMESPACE FILE_OR_URL: applies the manifests of an add-on, and waits for it.
install_addon() {
  kubectl --context "kind-$CLUSTER" apply --server-side --force-conflicts --filename "$2"
  kube wait --namespace "$1" --for condition=Available --timeout 10m deployment --all
}

echo "== Prerequisites"
for program in docker kind kubectl curl openssl; do
  command -v "$program" > /dev/null || fail "$program is missing. Install it, and run this script again."
done
memory=$(docker info --format '{{.MemTotal}}') || fail "Docker does not respond. Start it, and check that you may use it."
if [ "$memory" -lt "${MIN_MEMORY_GB}000000000" ]; then
  fail "Docker has $((memory / 1000000)) MB of memory, and four nodes need $MIN_MEMORY_GB GB. Raise the limit in Docker's settings."
fi
if [[ $(kind version) =~ v0\.([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -lt "$MIN_KIND_MINOR" ]; then
  fail "This needs kind 0.$MIN_KIND_MINOR or later. Update it, and run this script again."
fi
if [ "$(sysctl -n fs.inotify.max_user_instances 2> /dev/null || echo 512)" -lt 512 ]; then
  fail "Four nodes need more inotify instances. Run: sudo sysctl -w fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288"
fi
for image in $OWN_IMAGES; do
  if [[ $image != *:* || $image == *:latest ]]; then
    fail "Nodes always try to pull $image, even after it was loaded. Give it a tag such as 1.0, in $MANIFESTS/ and in kind/application.sh."
  fi
done
overlay=$(sed '/^resources:/q' kustomization.yaml)
echo "$overlay" > kustomization.yaml
find "$MANIFESTS" -maxdepth 1 -size +0 \( -name '*.yaml' -o -name '*.yml' -o -name '*.json' \) | sort | sed 's/.*/  - "&"/' >> kustomization.yaml

echo "== Cluster"
# All nodes mount this folder, and any user of a container may have to write to it.
mkdir -p .shared
chmod 777 .shared
if grep -qx "$CLUSTER" <<< "$(kind get clusters)"; then
  # teardown.sh would delete that cluster, so it must be the one that this folder has created.
  [ -f "$KUBECONFIG" ] || fail "Another folder has created a kind cluster named $CLUSTER. Run its teardown.sh, or change CLUSTER in kind/application.sh."
else
  rm -f "$KUBECONFIG"
  kind create cluster --name "$CLUSTER" --kubeconfig "$KUBECONFIG" --image "$NODE_IMAGE" --config kind/cluster.yaml --wait 5m
fi
has "namespace/$NAMESPACE" || kube create namespace "$NAMESPACE"
kube apply --filename kind/platform.yaml

echo "== Images and Secrets"
prepare_cluster
for image in $OWN_IMAGES; do
  build "$image" app
done

echo "== Add-ons"
if declares Ingress; then
  # Traefik would accept this annotation, and let everybody in.
  if [[ $(kube kustomize .) == *nginx.ingress.kubernetes.io/denylist-source-range* ]]; then
    fail "Traefik ignores the annotation denylist-source-range. Use allowlist-source-range, and run this script again."
  fi
  install_addon ingress-nginx kind/traefik.yaml
fi
if declares ScaledObject || declares ScaledJob; then
  install_addon keda "$KEDA"
fi
if declares Gateway; then
  install_addon envoy-gateway-system "$ENVOY_GATEWAY"
  kubectl --context "kind-$CLUSTER" apply --filename kind/gateway.yaml
fi

echo "== Application"
# An add-on's webhook may refuse connections for a few more seconds.
retry "Applying your manifests" kube apply --kustomize .
for workload in $(kube get deployments,statefulsets --output name); do
  kube rollout status --timeout 10m "$workload"
done
prepare_application
echo "The application is running. Next, run: bash smoke-test.sh"
