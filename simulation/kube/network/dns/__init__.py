"""Cluster DNS: pod resolver configuration, CoreDNS and external names."""
