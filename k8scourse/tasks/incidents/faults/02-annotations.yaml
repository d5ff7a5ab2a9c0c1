allowlist-on-the-gallery:
  is_retired: true
  symptom: gallery
  lesson: annotations/configuring-tools
  story: Theo wanted to make sure that only the office can open the staff page, and annotated the wrong Ingress.
  inject: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  place: The Ingress for the gallery
  why: It had an allowlist with only the office, so the controller refused all other addresses.
  question: Which part of the cluster refused the customers?
  answer: The Ingress controller, which reads the annotation.
  wrong:
  - The API server, which checks each request against the annotations.
  - The Service, which copies the annotations of its Ingress.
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
  question: The Pods of `web` were healthy. What did their logs show of the redirected visitors?
  answer: Nothing, because the controller answers such a request itself.
  wrong:
  - Each request, with the status of the redirect.
  - Each request with status 200, because the redirect comes after the page.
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
  question: A misspelled field is rejected. Why was the misspelled annotation accepted?
  answer: Any well-formed key is allowed, and only the controller knows what it means.
  wrong:
  - The controller accepted it as an older spelling, with an empty list.
  - Annotations are checked by `kubectl apply`, but not by `kubectl annotate`.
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
  question: Mira added only her own address. Why did that shut out the office?
  answer: An annotation has one value, so hers replaced the whole list.
  wrong:
  - The controller uses only the first address of a list.
  - A single address always takes precedence over a range in the list.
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
  question: Theo typed `/2` in place of `/32`. What does that number count?
  answer: The leading bits that an address must share with his.
  wrong:
  - The addresses that are blocked, beginning with his.
  - The trailing bits in which an address may differ from his.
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
