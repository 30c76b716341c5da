# The gate of kubefault %version%. Put the job in the stage before the promotion.
kubefault:
  stage: test
  image: node:22
  timeout: 30 minutes
  # 3: kubefault could not tell.
  retry:
    max: 1
    exit_codes: [3]
  script:
    - |
      %install%
      mkdir -p kubefault-reports
      %program% run --kubeconfig "${KUBECONFIG_OF_STAGING:?expected a variable of type File with a kubeconfig}" -r console \
        -r json=kubefault-reports/report.json -r html=kubefault-reports/report.html -r junit=kubefault-reports/junit.xml
  artifacts:
    when: always
    access: developer
    paths: [kubefault-reports/]
    reports:
      junit: kubefault-reports/junit.xml
