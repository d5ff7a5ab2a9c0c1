allowlist-on-the-gallery:
  is_retired: true
  symptom: gallery
  lesson: annotations/configuring-tools
  story: Theo wanted to make sure that only the office can open the staff page, and annotated the wrong Ingress.
  inject: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  place: The Ingress for the gallery
  why: It had an allowlist with only the office, so the controller refused all other addresses.
  wrong:
  - It had a denylist with a very wide range, so the controller refused most addresses.
  - It had an annotation for a redirect, so the controller sent the visitors to another site.
  - It had an annotation for a login, so the controller asked every visitor for a password.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example", shows: "403", means: "From outside the office, the request is refused on purpose."}
  - {run: kubectl describe ingress $(shop_ingress), shows: allowlist-source-range, means: The gallery's Ingress admits only one range of addresses.}
  repair: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range-
  alternatives:
  - |
    kubectl delete ingress $(shop_ingress)
    kubectl apply -f shop/
  gone:
  - field: {kind: Ingress, namespace: shop, name: $(shop_ingress), path: 'metadata.annotations[''nginx.ingress.kubernetes.io/allowlist-source-range'']', absent: true}
  masks:
  - kubectl create ingress front --class=nginx --rule='shop.example/=web:80'

leftover-redirect:
  symptom: gallery
  lesson: annotations/configuring-tools
  story: During maintenance last night, Theo sent the visitors to a status page. He forgot to take that back.
  inject: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/temporal-redirect=https://status.example/maintenance
  place: The Ingress for the gallery
  why: An annotation made the controller redirect every request to another site.
  wrong:
  - An annotation made the controller rewrite every request to a path that `web` lacks.
  - An annotation made the controller refuse every request from outside the office.
  - An annotation made the controller redirect the front page to a path that `web` lacks.
  evidence:
  - {run: "curl -si http://shop.example", shows: status.example, means: Visitors are sent to another site.}
  - {run: kubectl describe ingress $(shop_ingress), shows: temporal-redirect, means: An annotation tells the controller to do that.}
  repair: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/temporal-redirect-
  alternatives:
  - |
    kubectl delete ingress $(shop_ingress)
    kubectl apply -f shop/
  gone:
  - count: {kind: Ingress, namespace: shop, where: {'metadata.annotations[''nginx.ingress.kubernetes.io/temporal-redirect'']': 'https://status.example/maintenance'}, equals: 0}
  masks:
  - kubectl create ingress front --class=nginx --rule='shop.example/=web:80'

misspelled-allowlist:
  symptom: strangers
  lesson: annotations/configuring-tools
  story: Theo removed the allowlist for a moment, and typed it again from memory.
  inject: |
    kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range- nginx.ingress.kubernetes.io/whitelist-source-range-
    kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-ranges=192.0.2.0/24
  place: The Ingress for the staff page
  why: The name in the key of its allowlist was misspelled, so the controller ignored it without an error.
  wrong:
  - The key of its allowlist lacked the controller's prefix, so the controller ignored it without an error.
  - The range in its allowlist was far too wide, so the controller admitted addresses outside the office.
  - Its path was misspelled, so `/staff` matched the prefix `/` of the Ingress without an allowlist.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example/staff", shows: "401", means: A stranger gets as far as the login.}
  - {run: kubectl describe ingress $(staff_ingress), shows: source-ranges, means: The key has one letter too many.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-ranges- nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  refusal: strangers can still reach the paths below `/staff`
  gone:
  - admits: {only: 192.0.2.0/24, url: 'http://shop.example/staff/'}
  masks:
  - kubectl create ingress office --class=nginx --rule='shop.example/staff=web:80' --annotation=nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24

wrong-office:
  is_retired: true
  symptom: staff
  lesson: annotations/configuring-tools
  story: Mira worked from home, and replaced the office's addresses with her own.
  inject: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=198.51.100.23/32
  place: The Ingress for the staff page
  why: Its allowlist had another address in place of the office's range, so the controller refused the office.
  wrong:
  - Its denylist had a range so wide that it included the office, so the controller refused the office.
  - Its allowlist had only the first address of the office, so the controller refused the others.
  - Its backend named a port that the Service does not offer, so the controller could not reach `web`.
  evidence:
  - {run: "curl -si http://shop.example/staff", shows: "403", means: The request is refused before `web` can ask for a password.}
  - {run: kubectl describe ingress $(staff_ingress), shows: 198.51.100.23, means: The allowlist no longer has the office.}
  repair: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  alternatives:
  - kubectl apply -f shop/
  masks: [kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range-]

denylist-too-wide:
  symptom: staff
  lesson: annotations/configuring-tools
  story: Theo wanted to block one address that he had seen in the log, and typed `/2` instead of `/32`.
  inject: kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/denylist-source-range=203.0.113.9/2
  place: The Ingress for the staff page
  why: Its denylist had too short a prefix length, so the range included the office.
  wrong:
  - Its allowlist had too long a prefix length, so the range left out most of the office.
  - Its allowlist had been overwritten with a home address, so it left out the office.
  - It rewrote the path to `/`, so the staff got the gallery in place of the orders.
  evidence:
  - {run: "curl -si http://shop.example/staff", shows: "403", means: The request is refused before `web` can ask for a password.}
  - {run: kubectl describe ingress $(staff_ingress), shows: 203.0.113.9/2, means: "The allowlist has the office, but so does the range in a denylist."}
  repair: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/denylist-source-range=203.0.113.9/32
  alternatives:
  - kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/denylist-source-range-
  gone:
  - count: {kind: Ingress, namespace: shop, where: {'metadata.annotations[''nginx.ingress.kubernetes.io/denylist-source-range'']': 203.0.113.9/2}, equals: 0}
  masks:
  - kubectl delete ingress $(staff_ingress)
