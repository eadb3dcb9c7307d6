# shellcheck shell=bash disable=SC2154  # the options and $maven belong to scripts/test
# The commands of the steps that scripts/test queues.

# For JVMs that compute for minutes. The optimizing compiler pays off only if it is limited to the hottest methods and inlines little.
optimizing_jit='-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600 -XX:MaxInlineLevel=6 -XX:LoopOptsCount=5'
optimizing_jit+=' -XX:-DoEscapeAnalysis -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=4000'
optimizing_jit+=' -XX:Tier4CompileThreshold=80000 -XX:Tier4BackEdgeThreshold=200000'

data_template=$PWD/target/data-template aot_cache=$PWD/target/test-server.aot

# Tests copy, sync and delete hundreds of data directories, which is much cheaper in memory.
create_scratch_directory() {
  local parent=${TMPDIR:-/tmp} free directory
  free=$(findmnt --noheadings --bytes --first-only --options +rw,nonoexec --output AVAIL /dev/shm 2>/dev/null) || true
  if [ -z "${TMPDIR:-}" ] && [ "${free:-0}" -gt $((6 << 30)) ]; then parent=/dev/shm; fi
  directory=$(mktemp -d "$parent/kodama.XXXX")
  chmod 711 "$directory" # when root starts a service, it runs as another user
  echo "$directory"
}

temporary_directory() { # temporary_directory STEP: clusters, fault injection and benchmarks use the disk
  case $1 in
    server-integration* | server-features* | server-platform* | server-remote* | server-system* | browser-journeys* | browser-system* | browser-slow* | web-model*) echo "$scratch" ;;
    *) echo "${TMPDIR:-/tmp}" ;;
  esac
}

# shellcheck disable=SC2086  # word splitting is intended
require_programs() {
  scripts/programs install $programs
  missing=$(scripts/programs missing $programs) || return 1
  [ -z "$missing" ] || { echo "Required programs are not installed: $missing" && scripts/programs hint $missing && false; }
}

# Despite its name, the option makes Maven compile only the sources without a current class file.
build_changes() { # build_changes MAVEN_ARGUMENT…
  without_stale_classes "${maven[@]}" -P'!gates' -Dmaven.compiler.useIncrementalCompilation=false "$@"
}

# Starts Maven only once, and skips the phases that build JARs.
build_and_run_unit_tests() { # build_and_run_unit_tests MAVEN_ARGUMENT…
  build_changes --fail-at-end "$@" compile resources:testResources compiler:testCompile surefire:test
}

# Prints a regular expression for the files of the Java packages that differ, or do not differ, from origin's default branch.
# Fails if there is no such branch, or if the linters' configuration may have changed.
java_packages() { # java_packages changed|unchanged
  local base packages
  base=$(git merge-base HEAD origin/HEAD 2>/dev/null) && git diff --quiet "$base" -- '*pom.xml' .mvn || return 1
  packages=$({ git diff --name-only "$base" -- '*.java' && git ls-files --others --exclude-standard -- '*.java'; } | directories)
  [ "$1" = changed ] || packages=$(git ls-files -- '*.java' | directories | comm -23 - <(echo "$packages"))
  echo ".*/(${packages//$'\n'/|})/[^/]*"
}

directories() { sed 's|/[^/]*$||' | sort -u; }

# Makes the launcher rebuild the JAR if a run ends before the web app is added.
incomplete_jar=server/target/kodama.jar.incomplete

# build_and_lint_java SKIPPED MAVEN_ARGUMENT…: compiles, and runs Error Prone except on the files that match a regular expression.
# Leaves out the web app, so that both can be built at once.
build_and_lint_java() {
  local directory
  # Maven would consider the output of a build with less linting up to date.
  for directory in {*,*/*}/target/{,test-}classes; do
    [ -d "$directory" ] || continue
    if ! grep -qsxF -e "$1" -e none target/linted || [ -n "$(find "$directory" -name '*.class' -newer target/linted)" ]; then
      find "$directory" -name '*.class' -delete
    fi
  done
  mkdir -p server/target && touch "$incomplete_jar"
  MAVEN_OPTS="$optimizing_jit $MAVEN_OPTS" without_stale_classes "${maven[@]}" --fail-at-end -P'!web,!no-web' "-Derrorprone.skipped=$1" \
    -Dspotless.check.skip -DskipTests "${@:2}" package && echo "$1" >target/linted
}

add_web_app() { "${maven[@]}" -P'!gates' -pl server -am -Dmaven.main.skip -Dmdep.skip -Dcodegen.skip process-classes && rm -f "$incomplete_jar"; }

lint_shell() {
  find kodama .ci scripts bench deploy examples \( -name node_modules -o -name target \) -prune -o \
    -type f -exec grep --null -lE '^(#!.*sh$|# shellcheck shell=)' {} + | xargs -0 shellcheck
}

check_manual() { ./kodama manual && cd site && npm test && ../web/node_modules/.bin/biome check; }

lint_workflows() { "$(scripts/programs path actionlint)" .github/workflows/*.yml; }

lint_python() { "$(scripts/programs path ruff)" check --no-cache --output-format concise deploy/check/kubernetes server/src/test; }

# The JVM archives the classes of a server run when it ends. Servers that tests start then need half the time.
# The data directory of that run becomes the template for the servers of the browser tests.
archive_classes() {
  local data server
  [ server/target/kodama.jar -nt server/target/kodama.jsa ] || [ server/target/kodama.jar -nt "$data_template" ] || return 0
  data=$(mktemp -d)
  KODAMA_JAVA_OPTS=-XX:TieredStopAtLevel=1 ./kodama run --data "$data/data" --host 127.0.0.1 --port 0 >"$data/log" 2>&1 &
  server=$!
  until grep -qs 'is ready at' "$data/log" || ! kill -0 "$server" 2>/dev/null; do sleep 0.2; done
  kill "$server" 2>/dev/null || true
  wait "$server" || true
  cat "$data/log"
  rm -rf "$data_template"
  mv "$data/data" "$data_template"
  rm -rf "$data"
}

# Pays off only for the many servers of the system tier. The JVM options must match theirs.
create_aot_cache() {
  KODAMA_JAVA_OPTS=$(sed -n 's/.*<short.jvm>\(.*\)<.*/\1/p' pom.xml) "${tool[@]}" -cp deploy/local/target/classes:deploy/local/target/test-classes \
    io.kodama.local.AotCacheTraining server/target/kodama.jar "$aot_cache"
}

with_aot_cache() { TEST_AOT_CACHE=$aot_cache "$@"; }

# suite NAME NEEDS LOCK BUDGET RUNNER ARGUMENT…: queues a step that runs tests, once for each repetition. The runner gets the
# step's name, because each step needs its own report files.
suite() {
  local run name=$1 lock=$3 runner=("$5")
  [ "$2" != aot-cache ] || runner=(with_aot_cache "$5")
  case $5 in
    web_tests | model_tests) has node || return 0 ;;
    browser_tests | slow_browser_tests) has node && has chromium || return 0 ;;
  esac
  [ "$lock" != - ] || lock=$1
  for ((run = 1; run <= repeat; run++)); do
    [ "$repeat" = 1 ] || name=$1-$run
    enqueue "$name" "$2" "$lock" "$4" "${runner[@]}" "$name" "${@:6}"
  done
}

java_tests() { # java_tests STEP MAVEN_ARGUMENT…
  "${maven[@]}" --fail-at-end -P'prebuilt,!gates' "-Dsurefire.reportNameSuffix=$1" "-DtempDir=surefire-$1" \
    "-Dtests.tmpdir=$(temporary_directory "$1")" "${@:2}" compile surefire:test &&
    ! grep -aq '^\[ERROR\] Tests run:' "$logs/$1.log" # Maven ignores failed tests, so that later modules run
}

server_tests() { java_tests "$@" -pl server -am -DskipTests -DskipServerTests=false; }

remote_store_tests() { # remote_store_tests STEP memory|cassandra: the features' tests, with the messages in that external store
  local classes='**/feature/**/*IT.java,**/HistoryCoherenceIT.java'
  # These take a third of the time, so they are repeated only on Cassandra.
  local slow='!KodamaRoundTripIT,!ImportReportIT,!NotifierIT,!DeliveryReportsIT,!ThumbnailRepairIT,!FilesIT,!LinkPreviewsIT,!UnreadStateIT'
  [ "$2" = cassandra ] || classes+=,$slow
  server_tests "$1" "-Dkodama.test.remote=$2" "-Dtests.classes=$classes" \
    '-Dtests.excluded=long | cluster | postgres-only' "-Dsurefire.excludesFile=$PWD/scripts/testing/postgres-only.txt"
}

latest_services_tests() { # latest_services_tests STEP: repeats the infrastructure faults on the newest services
  local maven=(deploy/check/latest-services "${maven[@]}")
  java_tests "$1" -Plong-tier -pl verify -am -Dtest=InfrastructureFaultsIT -Dsurefire.failIfNoSpecifiedTests=false
}

web_tests() { # web_tests STEP VITEST_ARGUMENT…
  cd web && TMPDIR=$(temporary_directory "$1") node_modules/.bin/vitest run "--outputFile.junit=target/surefire-reports/TEST-$1.xml" "${@:2}"
}

model_tests() { TEST_DATA_TEMPLATE=$data_template web_tests "$@" --project=model; }

browser_tests() { # browser_tests STEP PLAYWRIGHT_ARGUMENT…
  local traces=$PWD/$logs/traces/$1
  cd web && TMPDIR=$(temporary_directory "$1") TEST_DATA_TEMPLATE=$data_template PLAYWRIGHT_JUNIT_OUTPUT_FILE=$PWD/target/surefire-reports/TEST-$1.xml \
    node_modules/.bin/playwright test --config=e2e "--output=$traces" "${@:2}"
}

# Without --slow=SEED, the commit determines the seed, and each repetition takes the next one.
slow_seed() { # slow_seed STEP
  local commit run=${1##*[!0-9]}
  commit=$(git rev-parse --short=7 HEAD 2>/dev/null) || commit=0
  echo "${seed:-$((16#${commit:0:7} % 100000 + ${run:-1}))}"
}

# The long tests have speed budgets, which slow mode would exceed.
slow_browser_tests() { # slow_browser_tests STEP FILE…
  local step_seed
  step_seed=$(slow_seed "$1")
  echo "Slow mode with seed $step_seed"
  TEST_SLOW_SEED=$step_seed browser_tests "$@" --grep-invert=@long --pass-with-no-tests
}

# Prints the browser test files that differ from origin's default branch, relative to web. Prints none if there is no such branch.
changed_browser_files() {
  local base files=('web/e2e/test/*.test.ts' ':!web/e2e/test/model.test.ts')
  base=$(git merge-base HEAD origin/HEAD 2>/dev/null) || return 0
  { git diff --name-only --diff-filter=d "$base" -- "${files[@]}" && git ls-files --others --exclude-standard -- "${files[@]}"; } | sed 's|^web/||'
}
