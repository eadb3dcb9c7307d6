# shellcheck shell=bash disable=SC2154  # the options belong to scripts/test
# The steps of each tier, in queue order: builds and linters, the default tier, then the system tier's longest suites first.
# The columns are the step's name, the steps it needs, its lock, and its budget in CPU seconds on a 2.0 GHz Xeon.

# The modules of the default tier. The system tier adds Cassandra, the load generator and the history checker.
core=server,deploy/check

# The step that prepares a fast start of server processes.
servers=class-archive

queue_builds_and_linters() {
  # The lock leaves the other slot to the Java build.
  [ -z "$install_step" ] || enqueue "$install_step" - setup 0 require_programs
  # Most steps wait for the Java build, so the steps beside it have a lower priority.
  enqueue web-build - setup 70 nice ./kodama build web
  if has_tier system; then
    enqueue java-build - - 450 build_and_lint_java none -T 2
    enqueue java-format - - 100 nice "${maven[@]}" spotless:check
  else
    # CI has already linted the unchanged packages.
    enqueue java-build - - 280 build_and_lint_java "$(java_packages unchanged || echo '.*/src/test/.*')" -pl "$core" -am
    enqueue java-format - - 90 nice "${maven[@]}" "-DspotlessFiles=$(java_packages changed || echo '.*')" spotless:check
  fi
  enqueue server-jar "java-build,web-build,$install_step" - 15 add_web_app
  enqueue class-archive server-jar - 30 archive_classes
  if has_tier system && has rabbitmq && has redis && has postgresql; then
    servers=aot-cache
    enqueue aot-cache class-archive - 50 create_aot_cache
  fi
  has_tier default || return 0
  ! has actionlint || enqueue workflow-lint "$install_step" - 5 lint_workflows
  ! has ruff || enqueue python-lint "$install_step" - 1 lint_python
  ! has shellcheck || enqueue shell-lint "$install_step" - 20 lint_shell
  ! has node || enqueue web-lint web-build - 40 nice npm run --prefix web check
}

queue_default_tier() {
  local journeys
  journeys=$(cd web && grep -l '"@journey"' e2e/test/*.test.ts) # Playwright would import every file to find the tag
  suite server-integration "$servers" - 200 server_tests '-Dtests.classes=**/*IT.java,!**/kodama/feature/**'
  suite server-unit class-archive - 150 server_tests '-Dtests.classes=**/*Test.java'
  suite web-unit web-build - 100 web_tests '--project=!model' '--tagsFilter=!long'
  suite other-java server-jar - 70 java_tests -pl "$core" -am -DskipServerTests
  # shellcheck disable=SC2086  # no path contains a space
  suite browser-journeys "$servers" - 80 browser_tests $journeys --grep=@journey
  suite web-model "$servers" - 25 model_tests --tagsFilter=journey
}

# The time of a run with the system tier is limited, so it leaves out a change to many files, such as a renamed helper.
max_slow_files=5

queue_changed_browser_tests() {
  # shellcheck disable=SC2046  # no path contains a space
  set -- $(changed_browser_files)
  [ $# != 0 ] || return 0
  if has_tier system && [ $# -gt $max_slow_files ]; then
    echo "Slow mode is left out, because more than $max_slow_files browser test files have changed. To run it: ./kodama test --slow"
    return
  fi
  # The default tier has not looked for the programs that these tests may need.
  has_tier system || MISSING_PROGRAMS+=$(scripts/programs missing redis rabbitmq nginx caddy mosquitto slapd dovecot namespaces coturn firefox webkit | sed 's/^./ &/')
  suite browser-slow "$servers" cluster 0 slow_browser_tests "$@"
}

queue_system_tier() {
  local surefire=(-Psystem-tier) playwright=(--workers=2) excludes=$PWD/scripts/testing/short-excludes
  ! $short || surefire+=("-Dsurefire.excludesFile=$excludes-java.txt") playwright+=("--test-list-invert=$excludes-browser.txt")
  local single=("${surefire[@]}" '-Dtests.included=system & !cluster')
  # System tests often wait for a process or a timeout, so three run at a time. The browser suite runs two of them.
  # shellcheck disable=SC2034  # read by run_queue
  ! has node || ! has chromium || [ "$repeat" != 1 ] || third_slot_after=browser-system
  # The longest suite. Its 150 classes share one JVM, and exhaust the default heap.
  suite server-system "$servers" - 1300 server_tests "${single[@]}" -Dtests.heap=2g '-Dtests.classes=**/*Test.java,**/*IT.java,!**/kodama/platform/**'
  ! has node || enqueue manual web-build manual 60 check_manual
  suite browser-system "$servers" - 900 browser_tests '--grep-invert=@journey|@long|cluster\.test\.ts' "${playwright[@]}"
  suite browser-cluster "$servers" cluster 100 browser_tests e2e/test/cluster.test.ts '--grep-invert=@journey|@long'
  suite java-cluster "$servers" cluster 750 java_tests "${surefire[@]}" '-Dtests.included=system & cluster'
  queue_package_check
  suite server-platform "$servers" - 350 server_tests "${single[@]}" '-Dtests.classes=**/kodama/platform/**/*Test.java,**/kodama/platform/**/*IT.java'
  suite server-features "$servers" - 300 server_tests '-Dtests.classes=**/kodama/feature/**/*IT.java'
  suite other-system "$servers" - 150 java_tests "${surefire[@]}" -DskipServerTests '-Dtests.excluded=long | faults | cluster'
  # The run has a fixed length. On a busy machine, it would have time for fewer faults.
  suite fault-injection "$servers" alone 200 java_tests -Psystem-tier -pl verify -am -Dtest=VerifyIT -Dsurefire.failIfNoSpecifiedTests=false
  # Runs last, because the launcher may rebuild the JARs that other steps use.
  [[ $OSTYPE != linux* ]] || enqueue cost-check class-archive alone 105 ./kodama bench cost
}

queue_package_check() {
  $package || return 0
  enqueue old-package - - 0 deploy/package/checks/old-package latest # fills its cache while a slot waits for the Java build
  # The lock lets it reuse the build of the step "manual".
  enqueue package-check class-archive,old-package manual 400 env PACKAGE_COMPRESSION_LEVEL=1 ./kodama package --check target/packages
}

queue_long_tier() { # the speed budgets need an idle machine
  suite server-remote "$servers" - 150 remote_store_tests memory
  suite long-java class-archive alone 0 java_tests -Plong-tier
  ! has micromamba || suite long-latest-services class-archive alone 0 latest_services_tests
  ! has java17 || suite long-cassandra class-archive alone 0 remote_store_tests cassandra
  suite long-web class-archive alone 0 web_tests --tagsFilter=long
  suite long-browser class-archive alone 0 browser_tests --grep=@long
}

queue_tiers() {
  queue_builds_and_linters
  ! has_tier default || queue_default_tier
  ! has_tier default || queue_changed_browser_tests
  if has_tier system; then queue_system_tier; else queue_package_check; fi
  ! has_tier long || queue_long_tier
}
