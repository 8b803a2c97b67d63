# The default shop with five control plane nodes, so etcd keeps its quorum when any two of them fail.
extends: default
title: Five control plane nodes
controlPlane: [{zone: a}, {zone: b}, {zone: a}, {zone: b}, {zone: a}]
