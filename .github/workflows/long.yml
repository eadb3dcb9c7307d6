name: Long tests

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Allows skipped tests: the Kubernetes test needs cgroup v1, which hosted runners lack.
  long-tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # upgrade tests build released versions from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./kodama test -Dlong
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-long-tier
          path: |
            target/test-logs
            **/target/surefire-reports
