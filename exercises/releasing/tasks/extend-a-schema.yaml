title: Add a field to a kind
type: practice
task: "An album should be `public` or `private`, but the API server does not know the field `visibility`. In a schema, `enum: [A, B]` lists the allowed values of a field."
files:
  album-crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: albums.shop.example
    spec:
      group: shop.example
      scope: Namespaced
      names:
        kind: Album
        plural: albums
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [owner]
                  properties:
                    owner:
                      type: string
                    replicas:
                      type: integer
                      minimum: 1
  wedding.yaml: |
    apiVersion: shop.example/v1
    kind: Album
    metadata:
      name: wedding
    spec:
      owner: ann
      visibility: private
opening: [kubectl apply -f album-crd.yaml, kubectl apply -f wedding.yaml]
rules:
  allow: [{kind: CustomResourceDefinition, name: albums.shop.example}]
goals:
- goal: "The Album `wedding` exists, with `visibility: private`."
  feedback: >-
    The server accepts only the fields that the schema lists, at the place where it lists them. Apply the definition first, and then the album.
  expect: [{field: {apiVersion: shop.example/v1, kind: Album, name: wedding, path: spec.visibility, equals: private}}]
  hints:
  - The API server accepts only the fields that the CustomResourceDefinition lists.
  - Add `visibility` next to `owner` and `replicas`, with a `type` and an `enum`.
- goal: The API server also accepts the value `public`.
  after: [1]
  feedback: An `enum` allows exactly the values that it lists.
  do:
  - shell: |
      echo '{apiVersion: shop.example/v1, kind: Album, metadata: {name: try}, spec: {owner: bo, visibility: public}}' |
        kubectl create --dry-run=server -f - > /dev/null 2>&1 && echo accepted || echo rejected
  expect: [{output: {stdout: accepted}}]
  hints:
  - The `enum` must list both values.
- goal: It rejects any other value, such as `secret`.
  after: [1]
  feedback: A field without an `enum` accepts every value of its type.
  do:
  - shell: |
      result=rejected
      for value in secret hidden not-public Private protected pub publicly private2 unlisted; do
        echo "{apiVersion: shop.example/v1, kind: Album, metadata: {name: try}, spec: {owner: bo, visibility: $value}}" |
          kubectl create --dry-run=server -f - > /dev/null 2>&1 && result="accepted $value"
      done
      echo $result
  expect: [{output: {stdout: rejected}}]
  hints:
  - Without an `enum`, every string is valid.
solution:
  files:
    album-crd.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: albums.shop.example
      spec:
        group: shop.example
        scope: Namespaced
        names:
          kind: Album
          plural: albums
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    required: [owner]
                    properties:
                      owner:
                        type: string
                      replicas:
                        type: integer
                        minimum: 1
                      visibility:
                        type: string
                        enum: [public, private]
  run: |
    kubectl apply -f album-crd.yaml
    kubectl apply -f wedding.yaml
walkthrough:
- fix: Add the field to the definition first. Then the API server accepts the Album.
- verify: The field is stored.
  run: kubectl get album wedding -o yaml
  shows: "visibility: private"
takeaway: You changed the API of a running cluster, without writing a program.
wrong_answers:
- replace: ["enum: [public, private]", "pattern: ^p"]
  fails: [3]
  misconception: A rule that rejects the example rejects every other value.
