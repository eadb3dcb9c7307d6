name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  default-tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # upgrade tests build released versions from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./kodama test --no-skips
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-default-tier
          path: |
            target/test-logs
            **/target/surefire-reports

  system-tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # upgrade tests build released versions from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./kodama test --no-skips --system
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-system-tier
          path: |
            target/test-logs
            **/target/surefire-reports

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # upgrade tests build released versions from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./kodama package --check
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: packages
          path: dist
          if-no-files-found: error
