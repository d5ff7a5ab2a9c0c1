allowlist-on-the-gallery:
  symptom: gallery
  lesson: annotations/configuring-tools
  story: Theo wanted to make sure that only the office can open the staff page, and annotated the wrong Ingress.
  inject: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  place: "Ingress `$(shop_ingress)`: the annotation `allowlist-source-range`"
  why: The Ingress controller reads the annotation, and refuses every other address on all paths of that Ingress.
  wrong:
  - Two Ingresses with the same host may not have the same annotation, so the controller rejected the second one as a conflict.
  - The API server turns the annotation into a firewall rule for the Pods of `web`.
  - The annotation changed the labels of the Ingress, so it no longer selected the Service.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example", shows: "403", means: "From outside the office, the request is refused on purpose."}
  - {run: kubectl describe ingress $(shop_ingress), shows: allowlist-source-range, means: The gallery's Ingress admits only one range of addresses.}
  repair: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range-

leftover-redirect:
  symptom: gallery
  lesson: annotations/configuring-tools
  story: During maintenance last night, Theo sent the visitors to a status page. He forgot to take that back.
  inject: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/temporal-redirect=https://status.example/maintenance
  place: "Ingress `$(shop_ingress)`: the annotation `temporal-redirect`"
  why: The Ingress controller reads the annotation, and answers every request itself, without asking `web`.
  wrong:
  - The Pods of `web` read the annotations of their Ingress, and switched to maintenance mode.
  - The cluster's DNS reads the annotation, and gave out the address of the status page.
  evidence:
  - {run: "curl -si http://shop.example", shows: status.example, means: Visitors are sent to another site.}
  - {run: kubectl describe ingress $(shop_ingress), shows: temporal-redirect, means: An annotation tells the controller to do that.}
  repair: kubectl annotate ingress $(shop_ingress) nginx.ingress.kubernetes.io/temporal-redirect-

misspelled-allowlist:
  symptom: strangers
  lesson: annotations/configuring-tools
  story: Theo removed the allowlist for a moment, and typed it again from memory.
  inject: |
    kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range- nginx.ingress.kubernetes.io/whitelist-source-range-
    kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-ranges=192.0.2.0/24
  place: "Ingress `$(staff_ingress)`: the key of an annotation"
  why: The API server stores any key, and the controller ignores a key that it does not know, without an error.
  wrong:
  - The controller read the annotation, but an allowlist that is set again applies only to connections from outside the cluster.
  - The plural form expects a list, so the controller rejected the value and logged an error.
  - An annotation that is added with kubectl takes effect only after the controller restarts.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example/staff", shows: "401", means: A stranger gets as far as the login.}
  - {run: kubectl describe ingress $(staff_ingress), shows: source-ranges, means: The key has one letter too many.}
  repair: kubectl apply -f shop/

wrong-office:
  symptom: staff
  lesson: annotations/configuring-tools
  story: Mira worked from home, and replaced the office's addresses with her own.
  inject: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=198.51.100.23/32
  place: "Ingress `$(staff_ingress)`: the value of `allowlist-source-range`"
  why: An annotation has one value. The new one replaced the office's range, so the controller refused the office.
  wrong:
  - The controller keeps the first allowlist that it has seen, and refuses everybody while the annotation differs from that one.
  - "`/32` is not a valid range, so the controller refused everybody to be safe."
  - The new range was added to the old one, and a request must be in both.
  evidence:
  - {run: "curl -si http://shop.example/staff", shows: "403", means: The request is refused before `web` can ask for a password.}
  - {run: kubectl describe ingress $(staff_ingress), shows: 198.51.100.23, means: The allowlist no longer has the office.}
  repair: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  masks: [kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/allowlist-source-range-]

denylist-too-wide:
  symptom: staff
  lesson: annotations/configuring-tools
  story: Theo wanted to block one address that he had seen in the log, and typed `/2` instead of `/32`.
  inject: kubectl annotate ingress $(staff_ingress) nginx.ingress.kubernetes.io/denylist-source-range=203.0.113.9/2
  place: "Ingress `$(staff_ingress)`: the annotation `denylist-source-range`"
  why: "`/2` fixes only two bits, so the controller refused a quarter of all addresses, and the office is among them."
  wrong:
  - An Ingress may have an allowlist or a denylist but not both, so the controller refused everybody to be safe.
  - The denylist replaced the allowlist, so the controller no longer knew the addresses of the office.
  - "`/2` stands for two addresses, and the second one belongs to the office."
  evidence:
  - {run: "curl -si http://shop.example/staff", shows: "403", means: The request is refused before `web` can ask for a password.}
  - {run: kubectl describe ingress $(staff_ingress), shows: 203.0.113.9/2, means: "The allowlist has the office, but so does the range in a denylist."}
  repair: kubectl annotate --overwrite ingress $(staff_ingress) nginx.ingress.kubernetes.io/denylist-source-range=203.0.113.9/32
