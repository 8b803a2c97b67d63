# Write your Ingress here.
