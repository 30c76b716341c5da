name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: ['20', '22', '24']
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
  # docs/testing.md lists the programs. The runner has Docker, Go, Helm and PowerShell.
  e2e:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '22'
          cache: npm
      - name: Install Kubernetes and the readers of reports
        run: |
          tools=$RUNNER_TEMP/tools
          mkdir -p "$tools/1.33"
          for program in kube-apiserver kube-controller-manager kube-scheduler kubectl; do
            curl -fsSL -o "$tools/$program" "https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/$program"
          done
          curl -fsSL -o "$tools/1.33/kube-scheduler" https://dl.k8s.io/release/v1.33.7/bin/linux/amd64/kube-scheduler
          curl -fsSL https://github.com/etcd-io/etcd/releases/download/v3.6.5/etcd-v3.6.5-linux-amd64.tar.gz |
            tar -xz -C "$tools" --strip-components=1
          chmod +x "$tools"/kube* "$tools"/1.33/*
          GOBIN=$tools go install sigs.k8s.io/kind@v0.31.0
          GOBIN=$tools go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.7
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends prometheus zsh fish
          sudo sysctl fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=1048576
          echo "$tools" >> "$GITHUB_PATH"
          {
            echo "KUBEBUILDER_ASSETS=$tools"
            echo "KUBEFAULT_KUBERNETES_1_33=$tools/1.33"
            echo "KIND_NODE_IMAGE=kindest/node:v1.34.3"
          } >> "$GITHUB_ENV"
      - run: npm ci
      - run: npm run consumers
      - run: npm run test:e2e
