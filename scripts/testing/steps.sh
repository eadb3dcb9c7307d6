# shellcheck shell=bash disable=SC2154  # the options and $maven belong to scripts/test
# The commands of the steps that scripts/test queues.

# For JVMs that compute for minutes. The optimizing compiler pays off only if it is limited to the hottest methods and inlines little.
optimizing_jit='-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600 -XX:MaxInlineLevel=6 -XX:LoopOptsCount=5'
optimizing_jit+=' -XX:-DoEscapeAnalysis -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=4000'
optimizing_jit+=' -XX:Tier4CompileThreshold=80000 -XX:Tier4BackEdgeThreshold=200000'

build_java() { # build_java MAVEN_ARGUMENT…
  "${maven[@]}" -P'!gates' -DskipTests "$@" package
}

# build_and_lint_java DIRECTORIES MAVEN_ARGUMENT…: compiles with the linters. DIRECTORIES is "classes" or "classes test-classes".
build_and_lint_java() {
  local name directory
  # Maven would consider the output of a build without linters up to date.
  for name in $1; do
    for directory in {*,*/*}/target/"$name"; do
      [ -d "$directory" ] || continue
      if [ ! -e "target/$name.linted" ] || [ -n "$(find "$directory" -name '*.class' -newer "target/$name.linted")" ]; then
        find "$directory" -name '*.class' -delete
      fi
    done
  done
  MAVEN_OPTS="$optimizing_jit $MAVEN_OPTS" "${maven[@]}" --fail-at-end -Dspotless.check.skip -DskipTests "${@:2}" package || return
  for name in $1; do touch "target/$name.linted"; done
}

lint_shell() {
  find kodama .ci scripts deploy examples \( -name node_modules -o -name target \) -prune -o \
    -type f -exec grep --null -lE '^(#!.*sh$|# shellcheck shell=)' {} + | xargs -0 shellcheck
}

lint_workflows() { "$(scripts/programs path actionlint)" .github/workflows/*.yml; }

# The JVM archives the classes of a server run when it ends. Servers that tests start then need half the time.
archive_classes() {
  local data server
  [ server/target/kodama.jar -nt server/target/kodama.jsa ] || return 0
  data=$(mktemp -d)
  KODAMA_JAVA_OPTS=-XX:TieredStopAtLevel=1 ./kodama run --data "$data/data" --host 127.0.0.1 --port 0 >"$data/log" 2>&1 &
  server=$!
  until grep -qs 'is ready at' "$data/log" || ! kill -0 "$server" 2>/dev/null; do sleep 0.2; done
  kill "$server" 2>/dev/null || true
  wait "$server" || true
  cat "$data/log"
  rm -rf "$data"
}

# suite NAME NEEDS LOCK BUDGET RUNNER ARGUMENT…: queues a step that runs tests, once for each repetition. The runner gets the
# step's name, because each step needs its own report files.
suite() {
  local run name=$1 lock=$3
  case $5 in
    web_tests) has node || return 0 ;;
    browser_tests) has node && has chromium || return 0 ;;
  esac
  [ "$lock" != - ] || lock=$1
  for ((run = 1; run <= repeat; run++)); do
    [ "$repeat" = 1 ] || name=$1-$run
    enqueue "$name" "$2" "$lock" "$4" "$5" "$name" "${@:6}"
  done
}

java_tests() { # java_tests STEP MAVEN_ARGUMENT…
  "${maven[@]}" --fail-at-end -P'prebuilt,!gates' "-Dsurefire.reportNameSuffix=$1" "-DtempDir=surefire-$1" "${@:2}" compile surefire:test &&
    ! grep -aq '^\[ERROR\] Tests run:' "$logs/$1.log" # Maven ignores failed tests, so that later modules run
}

server_tests() { java_tests "$@" -pl server -am -DskipTests -DskipServerTests=false; }

web_tests() { # web_tests STEP VITEST_ARGUMENT…
  cd web && node_modules/.bin/vitest run "--outputFile.junit=target/surefire-reports/TEST-$1.xml" "${@:2}"
}

browser_tests() { web_tests "$@" --project=browser; }
