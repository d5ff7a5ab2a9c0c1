#!/usr/bin/env bash
# Visits the shop as a customer, from the gallery to a printed order.
set -euo pipefail
cd "$(dirname "$0")"
source kind/common.sh

request() {
  curl --fail --silent --show-error --noproxy '*' --max-time 10 "$@"
}

shows_gallery() {
  [[ $(request "$@") == *"Pictures: "*alps* ]]
}

printed_orders() {
  request --user "staff:$password" "$web/staff" | sed -n 's/.* \([0-9]*\) printed/\1/p'
}

has_printed_more_than() {
  [[ $(printed_orders) -gt $1 ]]
}

forward shop service/web 80
web=http://$FORWARDED
retry "The gallery" shows_gallery "$web"

if has deployment/worker; then
  password=$(kube get secret passwords --namespace shop --output 'go-template={{base64decode .data.staff}}')
  printed=$(printed_orders)
  request --data picture=alps "$web/orders"
  retry "Printing the order" has_printed_more_than "$printed"
else
  echo "Orders: skipped, because the shop has no worker yet"
fi

if has gateway/public; then
  kube wait --namespace shop --for condition=Programmed --timeout 5m gateway/public
  selector=gateway.envoyproxy.io/owning-gateway-name=public
  proxy=$(kube get services --namespace envoy-gateway-system --selector "$selector" --output name)
  forward envoy-gateway-system "$proxy" 443
  # The certificate is self-signed.
  retry "HTTPS through the Gateway" shows_gallery --insecure --connect-to "::$FORWARDED" https://shop.example
else
  echo "HTTPS: skipped, because the shop has no Gateway yet"
fi
