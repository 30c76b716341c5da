#!/bin/sh
# Records staging.tar.gz, the example of the README. Needs kind, Docker, and a built kubefault.
# Two changes break a shop that worked: a memory request of 64Gi in place of 64Mi, and a typing error in a selector.
set -eu
cd "$(dirname "$0")"
work=$(mktemp -d)
export KUBECONFIG="$work/kubeconfig"
trap 'kind delete cluster --name staging; rm -rf "$work"' EXIT
kind create cluster --name staging --config ../kind/three-nodes.yaml --wait 180s ${KIND_NODE_IMAGE:+--image "$KIND_NODE_IMAGE"}
sed "s|busybox:1.35.0|${BUSYBOX_IMAGE:-busybox:1.35.0}|" shop.yaml | kubectl apply -f -
kubectl -n shop patch deployment cart -p '{"spec":{"strategy":{"$retainKeys":["type"],"type":"Recreate"}}}'
kubectl -n shop set resources deployment cart --requests memory=64Mi
kubectl -n shop create poddisruptionbudget web --selector app=web --min-available 2
kubectl -n shop rollout status deployment/cart --timeout=180s
kubectl -n shop rollout status deployment/web --timeout=180s
sleep 60
kubectl -n shop set resources deployment cart --requests memory=64Gi
kubectl -n shop set selector service web app=wbe
# The findings have to be older than their grace.
sleep 660
rm -f staging.tar.gz
node ../../dist/src/cli/main.js snapshot create staging.tar.gz --no-config -A
