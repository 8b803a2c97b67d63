# A custom kind, an object of that kind, and one pass of its operator.
empty: true
workers: [{zone: a}, {zone: a}]
placement: {}
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: websites.shop.example}
  spec:
    group: shop.example
    scope: Namespaced
    names: {kind: Website, plural: websites, singular: website}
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
                required: [replicas]
                properties:
                  replicas: {type: integer, minimum: 0}
files:
  blog.yaml: |
    apiVersion: shop.example/v1
    kind: Website
    metadata:
      name: blog
    spec:
      replicas: 2
  operator.sh: |
    for name in $(kubectl get websites -o jsonpath='{.items[*].metadata.name}'); do
      wanted=$(kubectl get website $name -o jsonpath='{.spec.replicas}')
      echo "Website $name wants $wanted"
      kubectl create deployment $name --image=nginx:1.27 --replicas=$wanted \
        --dry-run=client -o yaml | kubectl apply -f -
    done
