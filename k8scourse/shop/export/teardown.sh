#!/usr/bin/env bash
# Deletes the kind cluster photo-shop, with its orders. The pictures stay in the folder .pictures.
set -euo pipefail
cd "$(dirname "$0")"
source kind/common.sh

kind delete cluster --name "$CLUSTER" --kubeconfig "$KUBECONFIG"
rm -f "$KUBECONFIG"
