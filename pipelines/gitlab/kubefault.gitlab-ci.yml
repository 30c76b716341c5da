# Copy this file to your repository, include it, and extend `.kubefault`. Every flag of `kubefault run` is a variable: --fail-on
# is KUBEFAULT_FAIL_ON.
#
# The job ends as kubefault does: 0 nothing blocks, 1 a finding blocks, 2 usage or configuration, 3 could not tell.
.kubefault:
  image:
    name: $IMAGE_OF_KUBEFAULT
    # GitLab runs a shell in it.
    entrypoint: ['']
  variables:
    # Not KUBEFAULT_IMAGE: that is a flag, the node image of a cluster of kind.
    IMAGE_OF_KUBEFAULT: kubefault:0.2.0
    # The cluster is what is examined: the clone only has the configuration.
    GIT_DEPTH: '1'
  # Above what --settle waits for.
  timeout: 30 minutes
  # Nobody could tell: once more. What blocks does not go away by asking again.
  retry:
    max: 1
    exit_codes: [3]
  # For a job that informs, and gates nothing. With 3 here, a cluster that nobody could look at is promoted.
  #   allow_failure:
  #     exit_codes: [1]
  allow_failure: false
  script:
    - mkdir -p kubefault-reports
    # Those of a cache or of an earlier job are not of this one.
    - rm -f kubefault-reports/report.json kubefault-reports/report.html kubefault-reports/junit.xml kubefault-reports/codequality.json
    - >-
      kubefault run
      -r console
      -r json=kubefault-reports/report.json
      -r html=kubefault-reports/report.html
      -r junit=kubefault-reports/junit.xml
      -r gitlab=kubefault-reports/codequality.json
  artifacts:
    # A gate that blocks is when its reports are wanted.
    when: always
    access: developer
    expire_in: 30 days
    paths:
      - kubefault-reports/
    reports:
      junit: kubefault-reports/junit.xml
      codequality: kubefault-reports/codequality.json
