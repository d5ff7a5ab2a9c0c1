#!/usr/bin/env bash
# Creates the kind cluster photo-shop, and deploys the shop. Run it again after you have changed a file.
set -euo pipefail
cd "$(dirname "$0")"
source kind/common.sh

NODE_IMAGE=kindest/node:v1.35.0
KEDA_VERSION=2.21.0
ENVOY_GATEWAY_VERSION=1.8.3
# The name of the image from app/Dockerfile. After a change to app/, use a new tag here and in shop/.
OWN_IMAGE=my-shop:1.0

for program in docker kind kubectl curl openssl; do
  if ! command -v "$program" > /dev/null; then
    echo "$program is missing. Install it, and run this script again." >&2
    exit 1
  fi
done

echo "== Cluster"
# All nodes mount this folder, and the shop's user writes to it.
mkdir -p .pictures
chmod 777 .pictures
if [ ! -f "$KUBECONFIG" ]; then
  kind create cluster --name "$CLUSTER" --kubeconfig "$KUBECONFIG" --image "$NODE_IMAGE" --config kind/cluster.yaml --wait 5m
fi

echo "== Images"
for version in 1.0 2.0 2.1; do
  docker build --file app/course.Dockerfile --build-arg "VERSION=$version" --tag "photo-shop:$version" app
  kind load docker-image --name "$CLUSTER" "photo-shop:$version"
done
if [ -f app/Dockerfile ]; then
  docker build --tag "$OWN_IMAGE" app
  kind load docker-image --name "$CLUSTER" "$OWN_IMAGE"
fi

echo "== Add-ons"
kube apply --server-side --force-conflicts --filename "https://github.com/kedacore/keda/releases/download/v$KEDA_VERSION/keda-$KEDA_VERSION.yaml"
kube apply --server-side --force-conflicts --filename "https://github.com/envoyproxy/gateway/releases/download/v$ENVOY_GATEWAY_VERSION/install.yaml"
for namespace in keda envoy-gateway-system; do
  kube wait --namespace "$namespace" --for condition=Available --timeout 10m deployment --all
done
kube apply --filename kind/platform.yaml

echo "== Secrets"
if ! has secret/passwords; then
  kube create secret generic passwords --namespace shop \
    --from-literal "staff=$(openssl rand -hex 16)" --from-literal "redis=$(openssl rand -hex 16)"
fi
if ! has secret/shop-tls; then
  keys=$(mktemp -d)
  openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=shop.example -addext subjectAltName=DNS:shop.example \
    -keyout "$keys/tls.key" -out "$keys/tls.crt"
  kube create secret tls shop-tls --namespace shop --key "$keys/tls.key" --cert "$keys/tls.crt"
  rm -r "$keys"
fi

echo "== Shop"
kube apply --kustomize .
for workload in $(kube get deployments,statefulsets --namespace shop --output name); do
  kube rollout status --namespace shop --timeout 10m "$workload"
done
if has service/albums; then
  forward shop service/albums 80
  curl --fail --silent --show-error --noproxy '*' --data '' "http://$FORWARDED/samples"
fi
echo "The shop is running. Next, run: bash smoke-test.sh"
