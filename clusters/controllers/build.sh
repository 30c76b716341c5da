#!/usr/bin/env bash
# Builds the images of real controllers for the scenarios, from their Go modules. Needs Go 1.25 and Docker.
# Usage: clusters/controllers/build.sh [NAME...]
set -euo pipefail

# The name of the image, the module, its main package, and the folders with its CustomResourceDefinitions.
controllers='
argo-rollouts github.com/argoproj/argo-rollouts@v1.9.0 ./cmd/rollouts-controller manifests/crds
karpenter sigs.k8s.io/karpenter@v1.8.2 ./kwok pkg/apis/crds kwok/apis/crds
source-controller github.com/fluxcd/source-controller@v1.7.3 . config/crd/bases
'

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
while read -r name module package definitions; do
  [[ -n $name && ($# == 0 || " $* " == *" $name "*) ]] || continue
  image=$work/$name
  mkdir -p "$image/definitions" "$image/tmp"
  # go install refuses a module with replace directives, so the module is built in a copy.
  cp -r "$(cd "$work" && go mod download -json "$module" | sed -n 's/.*"Dir": "\(.*\)",/\1/p')" "$work/source"
  chmod -R u+w "$work/source"
  (
    cd "$work/source"
    # A download lacks the modules in subfolders. Their published versions take their place.
    for nested in $(sed -n 's/^\(replace\)\{0,1\}[[:space:]]*\([^ ]*\) => \..*/\2/p' go.mod); do go mod edit -dropreplace "$nested"; done
    # The build takes half as long without optimizations.
    CGO_ENABLED=0 go build -mod=mod -buildvcs=false -trimpath -gcflags='all=-N -l -dwarf=false' -ldflags '-s -w' -o "$image/$name" "$package"
    for folder in $definitions; do grep -l '^kind: CustomResourceDefinition' "$folder"/*.yaml | xargs -I {} cp {} "$image/definitions/"; done
  )
  rm -rf "$work/source"
  printf 'FROM scratch\nCOPY . /\nENTRYPOINT ["/%s"]\n' "$name" > "$image/Dockerfile"
  docker build -q -t "localhost/kubefault/$name:1" "$image"
done <<< "$controllers"
