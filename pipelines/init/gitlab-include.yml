include:
  - local: .gitlab/kubefault.yml
