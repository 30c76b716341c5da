# All keys: kubefault path docs/configuration.md

# Checks that a later kubefault adds report, and do not block until you raise this version.
pin: %version%
# platform: Nodes, control plane, DNS and network. workloads: what runs in namespaces. all: both.
profile: all
# The lowest severity that blocks.
failOn: high
