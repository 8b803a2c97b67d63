"""The files that lie in the editor while the lines of lines.txt are typed."""

FILES = {
    "csr.yaml": """
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: anna}
spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1ZEQ0NBVHdDQVFBd0R6RU5NQXNHQTFVRUF3d0VZVzV1WVRDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRApnZ0VQQURDQ0FRb0NnZ0VCQU9hUk1LNDRjL1A5Zi9GcFBKbGtzdUNabCtRdzhQb3Z5ZWdFYzhJMlY4VlNuMldBCldrcjIvcG16aHJURkx2NWpMcUV0Nlc2akl1NkZyVUZ4bS9vRWpvMjNralhrZGp5ZEUrWHZaYXlFcXlHVXdQL2UKK1pMQnorZ01aeHQrVFZUdlJhTGdpUVVKR0tCLzBCNm1kVkkyNnRQWUN2SGxSSHNBK0pPUm5MMlVCMTFjWUpBegovMlBkZU12VWRDcnU5d0ZrUDNZa3Fwck1wYit3dHZtSjQ0V3pKN3Bza2g1NS9LMzZSWFJnbk8vdkdtbkk0Z1hNCnFvRWZYZTNqNHRpYmRYd2R6TjFPQnY2M1lEM0JKVlFOYzFmay9mS09yTkZvaEtRcSs4ZXo4bkpPcGUyY0xoNDEKZHBaZzFiN01CODArUXZWUXhxZXB6dlBkL0w3ckEwTjd4TzVjZXJFQ0F3RUFBYUFBTUEwR0NTcUdTSWIzRFFFQgpDd1VBQTRJQkFRQVU0dHNrelQwaSt6bHUyY21LcVNQWVJnVlZZZ3lyNmxLcnd5cUorbHhKVlVNZS9HSThXc0pNClRZa2w1c2dQOEo2ZmtyeHBldlZlOEVic1NSLzc1cVcySW5XbDF3UWNRVWg5M09vdlh3TmxrWWhSQnBlUllYUSsKa3FUN05rREtXdERaZEtnaTVMY0FsaFhGYlozSDBPQUdDbXhTMFEzV1k5ZXQxK29YTDVxUDU0MlRZZHlrMW1VTAp6bzQ1M0pwTzl4T3Q4Qk1rZlI3T2tYMC8rd1Rwd0NxUmNzYzBlT2lnaUFkVWRJcXNUMmh1MzRlZkFpaENnVHZwClF6dzJRVTVFWUx1VEJYeThSSFBKamdvbEVXcmhzUnppcVFHRDdRTGxNU3RMNnA4YXFySEw0SjhLODhiaEhlODgKcE5DZzNjNXlVWlBkdUMzTnhVVXNLNVB5Zm5Ta1VQc0YKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
""",
    "cm.yaml": """
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {a: b}
""",
    "web.yaml": """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 7
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "shop.local/web:1.5"}]
""",
}
