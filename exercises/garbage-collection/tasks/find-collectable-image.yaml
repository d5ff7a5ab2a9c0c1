title: Which image goes first?
type: discovery
task: >-
  The disk of the node `n1` is filling up. It has the images of the shop, and of everything that has run there before. Find the one that image garbage
  collection can delete.
stage: prints
cluster: {nodes: 1}
setup:
- kubectl: run blog --image=httpd:2.4
- run: 1m
- kubectl: delete pod blog
- run: 10m
goals:
- goal: The file `image.txt` names that image, and no other.
  feedback: The kubelet never deletes an image that a container on its node uses. Compare the images in the node's status with the images of the Pods.
  do: [{shell: cat image.txt 2>&1 || true}]
  expect: [{output: {contains: httpd}}, {output: {not_contains: redis}}, {output: {not_contains: photo-shop}}, {output: {not_contains: curl}}]
  hints:
  - The lesson shows how to list a node's images. `kubectl describe pods | grep Image:` lists those in use.
  - The kubelet never deletes an image that a container uses. Save your answer with `echo NAME > image.txt`.
takeaway: >-
  That image belonged to the old blog. The others are safe for as long as a container uses them, however full the disk gets.
solution: echo httpd:2.4 > image.txt
walkthrough:
- diagnose: The node has four images.
  run: kubectl get node n1 -o yaml
  shows: ["httpd:2.4", "redis:8.0", "photo-shop:1.0"]
- diagnose: Containers use three of them, and the kubelet never deletes those.
  run: |
    kubectl describe pods | grep Image:
  shows: "Image:"
- fix: Save the name of the fourth.
- verify: The file has only that name.
  minutes: 0
  run: cat image.txt
  shows: httpd
