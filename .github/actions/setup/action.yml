name: Set up the build
description: Adds Java, Maven and micromamba to a Debian container with Node. The tests install the other programs.
runs:
  using: composite
  steps:
    # The checkout belongs to the runner's user, and the container runs as root.
    - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # Maven uses root's home directory, not the HOME that the runner sets.
    - uses: actions/cache@v6
      with:
        path: |
          /root/.m2/repository
          ~/.npm
        key: ${{ github.job }}-${{ hashFiles('**/pom.xml', 'web/package-lock.json', 'site/package-lock.json') }}
        restore-keys: ${{ github.job }}-
    - run: scripts/programs install maven
      shell: bash
